/** A text in English and in Chinese, for texts that are part of a scenario's, family's or protocol's data. */
export type InEachLanguage<Words = string> = { readonly en: Words; readonly zh: Words };
