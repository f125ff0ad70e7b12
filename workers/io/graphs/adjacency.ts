/** The neighbours of each node, as a dictionary of Python or JSON: `{'A': {'B': 5}}`, `{'A': [('B', 5)]}`, `{'A': ['B']}`. */
import { parseDocument } from 'yaml';
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import { expandAliases, findWrongAlias } from '../text/yaml-aliases.ts';
import { numberOf } from './attributes.ts';
import type { Graph } from './graph.ts';
import { Mentions } from './mentions.ts';

const place = { line: 1, column: 1 };

/** With its tuples in square brackets, a Python literal is valid YAML. */
function dictionaryIn(text: string): Map<unknown, unknown> {
  const literal = text
    .slice(text.indexOf('{'), text.lastIndexOf('}') + 1)
    .replace(/"[^"]*"|'[^']*'|[():]/g, (mark) => ({ '(': '[', ')': ']', ':': ': ' })[mark] ?? mark);
  try {
    const document = parseDocument(literal, { schema: 'failsafe', logLevel: 'error' });
    const wrong = document.errors[0] ?? findWrongAlias([document])?.error;
    if (wrong) throw wrong;
    return expandAliases(document).toJS({ mapAsMap: true }) as Map<unknown, unknown>;
  } catch (error) {
    throw fileError('adjacency.syntax', {
      detail: shown(error instanceof Error ? error.message.split('\n')[0] : ''),
    });
  }
}

/** @throws InputError that names the node whose neighbours cannot be read */
export function readAdjacency(text: string, name: string): Graph {
  const mentions = new Mentions();
  const dictionary = dictionaryIn(text);
  for (const id of dictionary.keys()) mentions.node(String(id), place);
  for (const [id, neighbours] of dictionary) {
    const wrong = fileError('adjacency.neighbours', { node: shown(id) });
    if (!(neighbours instanceof Map || Array.isArray(neighbours))) throw wrong;
    for (const entry of neighbours as Iterable<unknown>) {
      const [target, given, ...more] = (Array.isArray(entry) ? entry : [entry]) as readonly unknown[];
      const weight: unknown = given instanceof Map ? given.get('weight') : given;
      const number = typeof weight === 'string' ? numberOf(weight) : null;
      if (typeof target !== 'string' || more.length > 0 || (weight && number === null)) throw wrong;
      const attributes = new Map(number === null ? [] : [['weight', number]]);
      mentions.link({ source: String(id), target, directed: true, attributes, place });
    }
  }
  const graph = mentions.graph(name);
  const hasWeights = graph.links.some(({ attributes }) => attributes.own.size > 0);
  return { ...graph, stated: { ...(hasWeights && { cost: 'weight' }), directed: graph.oneWay > 0 } };
}
