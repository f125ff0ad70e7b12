/** Words of a scenario, a family or a protocol, which stand with what they name. */
export type InEachLanguage<Words = string> = { readonly en: Words; readonly zh: Words };
