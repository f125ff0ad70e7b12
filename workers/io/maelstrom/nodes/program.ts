/** From the code that a scenario carries to a program whose nodes run in virtual time. */
import type { NodeProgram } from '../../../protocols/maelstrom/node.ts';

/**
 * @param code JavaScript or TypeScript, a bundle of such files, or a Go module as a `data:` address
 * @param file the name in error messages for code without a file name
 * @throws InputError
 */
export async function programOf(code: string, file: string): Promise<NodeProgram> {
  if (code.startsWith('data:application/wasm')) return (await import('./go/program.ts')).goProgram(code, file);
  return (await import('./javascript/program.ts')).javaScriptProgram(code, file);
}
