import type { Problem } from '../../../workers/service/contract.ts';

/** Whether code is a compiled program, which nobody can read or edit. */
export const isCompiled = (code: string): boolean => code.startsWith('data:application/wasm');

/** The code that the reader has to agree to, where that is the problem. */
export function awaitedCode({ key, args }: Problem): string | undefined {
  return key === 'code.consent' ? String(args['code']) : undefined;
}
