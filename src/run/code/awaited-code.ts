import type { Problem } from '../../../workers/service/contract.ts';

/** The code that the reader has to agree to, where that is the problem. */
export function awaitedCode({ key, args }: Problem): string | undefined {
  return key === 'code.consent' ? String(args['code']) : undefined;
}
