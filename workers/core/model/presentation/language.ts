/** A text in English and in Chinese, for texts that are part of a scenario's, family's or protocol's data. */
export type InEachLanguage<Words = string> = { readonly en: Words; readonly zh: Words };

type Slots = { readonly [slot: string]: string | number };

/** @returns a function that looks up a text and fills its placeholders */
export function translator<Key extends string>(
  texts: InEachLanguage<Record<Key, string>>,
  language: keyof InEachLanguage,
) {
  return (key: Key, slots: Slots = {}): string =>
    texts[language][key].replace(/\{(\w+)\}/g, (_slot, name: string) => String(slots[name]));
}
