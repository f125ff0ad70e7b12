import type { Attributes } from './attributes.ts';

/** The attributes in which tools keep a node's name (plain names), the best first. */
const labels = ['label', 'name', 'title', 'displayname', 'sharedname', 'hostname', 'shortname', 'caption'];

/** Further attributes that hold a name: JGraphT's `Vertex Label`, `node_name`. */
const otherLabels = /label$|^(node|vertex|router|switch|device|site|full|long)(name|title)$/;

/** A longer label is truncated, since it is drawn. */
const LABEL_LENGTH_MAX = 200;

export type NodeNames = { readonly label: string; readonly name?: string };

/** A text in one line; null where there is none, or `\N`, by which Graphviz means the id. */
function textOf(attributes: Attributes, name: string): string | null {
  const value = attributes.get(name) ?? '';
  // Tables write a label that is missing as `NaN`.
  const text = (Number.isNaN(value) ? '' : String(value))
    .slice(0, 10_000)
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  if (text === '' || text === '\\N') return null;
  return shortened(text);
}

export function shortened(label: string): string {
  return label.length <= LABEL_LENGTH_MAX ? label : `${label.slice(0, LABEL_LENGTH_MAX - 1)}…`;
}

/** A text that is the same on every node (`Router`) is a type, not a name. */
function distinguishes(nodes: readonly Attributes[], name: string): boolean {
  const [first] = nodes;
  const text = first && textOf(first, name);
  return nodes.length < 2 || nodes.some((node) => textOf(node, name) !== text);
}

/**
 * Each node's label, and its name if that differs.
 * @param ids the fallback for nodes without either
 */
export function namesOf(nodes: readonly Attributes[], ids: readonly string[]): readonly NodeNames[] {
  const names = new Set(nodes.flatMap(({ own }) => [...own.keys()].filter((name) => otherLabels.test(name))));
  const known = [...labels, ...[...names].slice(0, labels.length)].filter((name) => distinguishes(nodes, name));
  return nodes.map((node, at) => {
    const label = known.map((name) => textOf(node, name)).find((text) => text !== null) ?? ids[at] ?? '';
    const name = textOf(node, 'name');
    return { label, ...(name !== null && name !== label && { name }) };
  });
}
