/** Types by which the compiler checks a protocol's `text.en.ts` and `text.zh.ts`. */
import type { NoteKeyOf } from '../note.ts';

type Texts = { readonly [key: string]: string };

/** English texts with a sentence for each note whose key begins with the name. */
export type Captions<Name extends string> = Texts & { readonly [Key in `${NoteKeyOf<Name>}.sentence`]: string };

/** The same texts in Chinese, which has no singular. */
export type Translation<English> = Texts & { readonly [Key in Exclude<keyof English, `${string}_one`>]: string };

/** The English texts that label metrics. A `text.en.ts` adds its own with `declare module`. */
export interface MetricLabels {}

/** The name of a metric that has its label, `metric.<name>`, in a `text.en.ts`. */
export type MetricName = keyof MetricLabels;

export type LabelsIn<English> = { [Key in keyof English as Key extends `metric.${infer Name}` ? Name : never]: true };
