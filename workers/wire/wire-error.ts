import { texts as english } from './text.en.ts';

/**
 * Bytes that are no message, or fields that make none: one sentence that names the place. `key` names it in
 * `text.en.ts` and `text.zh.ts`; `message` is the English one.
 */
export class WireError extends Error {
  readonly key: keyof typeof english;
  readonly args: { readonly [slot: string]: string | number };

  constructor(key: keyof typeof english, args: { readonly [slot: string]: string | number }) {
    super(english[key].replace(/\{(\w+)\}/g, (slot, name: string) => String(args[name] ?? slot)));
    this.name = 'WireError';
    this.key = key;
    this.args = args;
  }
}
