export type Texts = { readonly [key: string]: string };

/** The texts of several files in one record. */
export function merged(files: readonly Texts[]): Texts {
  return Object.assign({}, ...files) as Texts;
}
