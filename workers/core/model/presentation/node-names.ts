/**
 * What `node-names.ts` in a family's folder exports: the Chinese for the labels of nodes, by the id of a built-in
 * scenario. They are only shown, so a run and its files are the same in both languages.
 */
export type FamilyNodeNames = { readonly [scenario: string]: { readonly [label: string]: string } };
