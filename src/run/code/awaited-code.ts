import type { Problem } from '../../../workers/service/contract.ts';

/** Whether code is a compiled program, which nobody can read or edit. */
export const isCompiled = (code: string): boolean => code.startsWith('data:application/wasm');

/** The code that awaits the user's consent, if that is what the problem reports. */
export function awaitedCode({ key, args }: Problem): string | undefined {
  return key === 'code.consent' ? String(args['code']) : undefined;
}
