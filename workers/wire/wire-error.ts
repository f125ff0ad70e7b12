import { texts as english } from './text.en.ts';

/**
 * An error in decoding or encoding, as one sentence with the position. `key` names the sentence in `text.en.ts` and
 * `text.zh.ts`; `message` is the English one.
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
