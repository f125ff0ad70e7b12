import { defaultDirection, type LinkDirection } from '../../../workers/core/model/topology.ts';
import { grouped } from '../../../workers/core/util/list.ts';
import { labelsAll, type Detail } from '../layout/detail.ts';
import { distance, pointAt } from '../layout/geometry.ts';
import { along, alongside, measureLine } from '../labels/forms.ts';
import type { Label } from '../labels/place.ts';
import { costText } from '../scene/link-appearance.ts';
import type { Appearance } from '../scene/appearance.ts';
import { cutOf } from '../../run/frames/connection.ts';
import type { LinkMark, Scene } from '../scene/scene.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { translate } from '../../base/i18n/text.ts';

/** Font size of costs (px). */
const COST_SIZE = 11;
/** Beyond this many links there is no room for their costs. */
const LABELLED_LINKS_MAX = 60;
/** Up to this many links show their costs even on a phone. */
const ALWAYS_LABELLED_LINKS = 10;

export type LinkLabel = Label & LinkWords & { readonly size: number };

/** The labels on links, such as cost or loss. Without room, only the inspector and accessible names have them. */
export function linkLabels(scene: Scene, appearance: Appearance, detail: Detail): readonly LinkLabel[] {
  const isRoomy =
    detail === 'full' || scene.faces?.costSize || (!scene.lanes && scene.links.length <= ALWAYS_LABELLED_LINKS);
  if (!isRoomy || !labelsAll(scene.detail) || scene.links.length > LABELLED_LINKS_MAX) return [];
  const size = scene.faces?.costSize ?? COST_SIZE;
  return listLinkWords(scene, appearance).map((words) => {
    const { spec, curve } = words.link;
    const way = (fraction: number) => pointAt(curve, fraction);
    const extent = measureLine(words.text, size);
    // A search is about the costs, so it keeps them all.
    const mustClearLines = !appearance.search;
    // A label would hide a short link.
    const onLink = distance(curve.from, curve.to) > 4 * extent.halfWidth ? [along(way, extent)] : [];
    const forms = [...onLink, alongside(way, extent, 6)].map((form) => ({ ...form, mustClearLines }));
    return { ...words, id: `link ${spec.id}`, priority: 'cost', on: spec.id, forms, size };
  });
}

type LinkWords = { readonly link: LinkMark; readonly text: string; readonly strong: boolean };

/** The text on links: relation, cost and loss. Costs are omitted if every hop costs 1. */
function listLinkWords(scene: Scene, appearance: Appearance): readonly LinkWords[] {
  const states = scene.links.flatMap((link) => {
    const state = appearance.linkAt(link.spec.id)?.state;
    return state ? [{ link, state }] : [];
  });
  const areAllCostsOne = states.every(({ state }) => state.directions.every((direction) => direction.cost === 1));
  const hasRegions = scene.nodes.some(({ spec }) => spec.region);
  const texts = states.flatMap(({ link, state }) => {
    // A cut link shows no cost, and the link being tried shows its cost in the sum.
    if (cutOf(state)?.oneWay === null || appearance.search?.classOfLink(link.spec.id) === 'trying') return [];
    const loss = Math.max(...state.directions.map((direction) => direction.loss));
    const parts = [
      appearance.relationOn(link.spec),
      appearance.search?.sumOf(link.spec, state.directions) ??
        (areAllCostsOne ? '' : costText(state.directions.map((direction) => direction.cost))),
      appearance.attention.showsLatency && !appearance.search ? latencyText(state.directions, hasRegions) : '',
      loss > 0 ? translate('stage.link.loss', { percent: Number((loss * 100).toPrecision(3)) }) : '',
    ];
    // Separate with a bar: the link shows through a middle dot's halo, so "4 · 20 ms" would read as a range.
    const text = parts.filter((part) => part !== '').join(' | ');
    return text ? [{ link, text, strong: appearance.isOnWay(link.spec.id) }] : [];
  });
  return hasRegions ? withoutRepeats(scene, texts) : texts;
}

/** If all links between two regions have the same text, only the first and the last show it, to avoid clutter. */
function withoutRepeats({ nodes }: Scene, texts: readonly LinkWords[]): readonly LinkWords[] {
  const regions = new Map(nodes.map(({ spec }) => [spec.id, spec.region]));
  const pairs = grouped(texts, ({ link: { spec } }) => {
    const [from, to] = spec.ends.map((end) => regions.get(end) ?? end).sort();
    return JSON.stringify(from === to ? spec.id : [from, to]);
  });
  return [...pairs.values()].flatMap((all) => {
    const areAlike = new Set(all.map(({ text }) => text)).size === 1;
    return areAlike ? all.filter((_words, at) => at === 0 || at === all.length - 1) : all;
  });
}

/**
 * `80 ms`, `20–50 ms` with jitter, or `80 ms / 5 ms` if the directions differ. The default is omitted, except among
 * regions: there an unlabelled link would seem to have the label of a long link that crosses it.
 */
function latencyText(directions: readonly LinkDirection[], hasRegions: boolean): string {
  if (!hasRegions && directions.every(({ latency }) => latency === defaultDirection.latency)) return '';
  const spans = directions.map(({ latency, jitter }) => {
    const least = formatDuration(latency);
    const most = formatDuration(latency + jitter);
    // A common unit is written once.
    return least === most ? least : `${least}–${most}`.replace(/(\s\S+)(–.*\1)$/, '$2');
  });
  return [...new Set(spans)].join(' / ');
}
