export type Texts = { readonly [key: string]: string };
export type TextModule = { readonly [name: string]: Texts };

/** All texts of some modules: every record that they export is taken. */
export function merged(modules: readonly TextModule[]): Texts {
  return Object.assign({}, ...modules.flatMap((module) => Object.values(module))) as Texts;
}
