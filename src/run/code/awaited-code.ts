import type { Problem } from '../../../workers/service/contract.ts';

/** Whether `code` is a WebAssembly binary (as a data URL), which the user can neither read nor edit. */
export const isCompiled = (code: string): boolean => code.startsWith('data:application/wasm');

/** If opening a run failed because its code needs the user's consent, returns that code. */
export function awaitedCode({ key, args }: Problem): string | undefined {
  return key === 'code.consent' ? String(args['code']) : undefined;
}
