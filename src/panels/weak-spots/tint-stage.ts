/** Tints the nodes and links on the stage by their worst failure. */
import { findWorstAt, severityOf } from '../../../workers/analysis/weak-spots/report/ranking.ts';
import type { Language } from '../../../workers/analysis/weak-spots/report/sentences.ts';
import type { Spot } from '../../../workers/service/contract.ts';
import { partOf } from '../../run/state/branch-scenario.ts';
import type { SessionState } from '../../run/state/types.ts';
import { findWorstOfPart } from './mark-parts.ts';

/** An element of the stage, with the nodes or links that it stands for, and their parts. */
type Shape = {
  readonly element: SVGGElement;
  readonly kind: 'node' | 'link';
  readonly ids: readonly string[];
  readonly parts: readonly string[];
};

function listShapes(state: SessionState): Shape[] {
  const { links } = state.info.scenario.topology;
  const ends = new Map(links.map((link) => [link.id, link.ends.map((end) => partOf(end, state))]));
  const selector = '.stage :is(g[data-node], g[data-link])';
  return [...document.querySelectorAll<Shape['element']>(selector)].map((element) => {
    const { node, link = '' } = element.dataset;
    if (node !== undefined) return { element, kind: 'node', ids: [node], parts: [partOf(node, state)] };
    return { element, kind: 'link', ids: [link], parts: ends.get(link) ?? [] };
  });
}

function findSpotAt({ kind, ids, parts }: Shape, spots: readonly Spot[]): Spot | undefined {
  return kind === 'node' ? findWorstOfPart(spots, parts[0]!, ids) : findWorstAt(spots, kind, ids);
}

function isOnPath({ parts }: Shape, path: readonly string[]): boolean {
  const [first = -1, last = first + 1] = parts.map((part) => path.indexOf(part));
  return Math.min(first, last) >= 0 && Math.abs(first - last) === 1;
}

/** Names the cause at the end of its path, at the failed instance if that is there. */
function addLabel(shapes: readonly Shape[], { cause, target }: Spot, language: Language): Element | undefined {
  const atEnd = shapes.filter(({ kind, parts }) => kind === 'node' && parts[0] === cause?.path.at(-1));
  const element = (atEnd.find(({ ids }) => ids.includes(target)) ?? atEnd[0])?.element;
  if (!cause || !element) return undefined;
  const label = document.createElementNS(element.namespaceURI, 'text');
  label.classList.add('causelabel');
  // Beside a node, because its queue is drawn over it.
  label.setAttribute('x', String(element.getBBox().x));
  label.textContent = cause.label[language];
  return element.appendChild(label);
}

/**
 * @param lit the spot that is shown alone, with its path to the users
 * @returns a function that removes the tints
 */
export function tintStage(
  state: SessionState,
  spots: readonly Spot[],
  lit: Spot | undefined,
  language: Language,
): () => void {
  const shapes = listShapes(state);
  const shown = lit ? [{ ...lit, alike: [] }] : spots.filter(({ accepted }) => !accepted);
  for (const shape of shapes) {
    const [spot, { dataset }] = [findSpotAt(shape, shown), shape.element];
    if (spot) dataset['severity'] = String(severityOf(spot));
    if (lit?.cause && isOnPath(shape, lit.cause.path)) dataset['path'] = shape.kind;
  }
  const label = lit && addLabel(shapes, lit, language);
  return () => {
    label?.remove();
    for (const { element } of shapes) for (const key of ['severity', 'path']) delete element.dataset[key];
  };
}
