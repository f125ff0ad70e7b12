/** RIP's tables of steps: a given routing table after each update, or else every change of a route. */
import type { StepCell, StepRecorder, StepRecorderOf, StepTable } from '../../../core/model/presentation/steps.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { compareNames } from '../../../core/util/names.ts';
import { tableForEach, tableGet } from '../../../core/util/table.ts';
import { isEventOf, stateOf } from '../../shared/folds/access.ts';
import { NONE, stepWords, timeText } from '../../shared/step-words.ts';
import { distanceVector } from './protocol.ts';
import type { AdvertisedRoute, Entry, State } from './state.ts';

type NameOf = (node: NodeId) => string;

const routeColumns = [
  { en: 'destination', zh: '目的网络' },
  { en: 'distance', zh: '距离' },
  { en: 'next hop', zh: '下一跳' },
];

const reasons = {
  untold: { en: 'not in the update: unchanged', zh: '无新信息，不改变' },
  unreachable: { en: 'counts as unreachable: unchanged', zh: '不可达，不改变' },
  new: { en: 'new: added', zh: '新的项目，添加' },
  same: { en: 'same next hop: replaced', zh: '相同的下一跳，更新' },
  shorter: { en: 'shorter: replaced', zh: '不同的下一跳，距离更短，更新' },
  equal: { en: 'equally long: unchanged', zh: '不同的下一跳，距离一样，不改变' },
  longer: { en: 'longer: unchanged', zh: '不同的下一跳，距离更大，不改变' },
};

function routeCells(router: NodeId, entry: Entry | undefined, nameOf: NameOf): string[] {
  if (!entry || entry.ways.length === 0) return ['∞', NONE];
  return [String(entry.metric), entry.ways.map(({ node }) => (node === router ? NONE : nameOf(node))).join(', ')];
}

type Update = { readonly from: NodeId; readonly cost: number; readonly routes: readonly AdvertisedRoute[] };

function reasonFor(before: Entry | undefined, after: Entry | undefined, from: NodeId, offered: number): StepCell {
  if (before?.ways.some(({ node }) => node === from)) return reasons.same;
  if (!after || after.ways.length === 0) return reasons.unreachable;
  if (!before) return reasons.new;
  if (after.metric < before.metric) return reasons.shorter;
  return offered === before.metric ? reasons.equal : reasons.longer;
}

function tableAfter({ from, cost, routes }: Update, before: State, after: State, nameOf: NameOf): StepTable {
  const told = new Map(routes);
  const destinations = new Set(told.keys());
  tableForEach(after.entries, (_entry, to) => destinations.add(to));
  const rows = [...destinations].sort(compareNames).map((to) => {
    if (to === after.id) return [nameOf(to), '0', NONE, '', ''];
    const [metric, entry] = [told.get(to), tableGet(after.entries, to)];
    const route = [nameOf(to), ...routeCells(after.id, entry, nameOf)];
    if (metric === undefined) return [...route, '', reasons.untold];
    const reason = reasonFor(tableGet(before.entries, to), entry, from, metric + cost);
    return [...route, `${metric} + ${cost} = ${metric + cost}`, reason];
  });
  const [router, sender] = [nameOf(after.id), nameOf(from)];
  return {
    title: { en: `${router} after the update from ${sender}`, zh: `${router} 收到 ${sender} 的更新后的路由表` },
    columns: [...routeColumns, { en: `through ${sender}`, zh: `经过 ${sender}` }, stepWords.why],
    rows,
  };
}

function afterEachUpdate(nameOf: NameOf): StepRecorder {
  const states = new Map<NodeId, State>();
  const tables: StepTable[] = [];
  return {
    take(event, worldView) {
      if (!isEventOf(distanceVector, event)) return;
      const { node, input } = event;
      const [before, after] = [states.get(node), stateOf(distanceVector, worldView, node)];
      if (after) states.set(node, after);
      if (!before || !after || input.kind !== 'receive' || input.message.kind !== 'Response') return;
      const link = worldView.links.find(({ id }) => id === input.link);
      const cost = link?.directions[link.ends.indexOf(node)]?.cost ?? 0;
      tables.push(tableAfter({ from: input.from, cost, routes: input.message.routes }, before, after, nameOf));
    },
    tables: () => tables,
  };
}

function eachChange(nameOf: NameOf): StepRecorder {
  const rows: string[][] = [];
  return {
    take(event, worldView) {
      if (!isEventOf(distanceVector, event) || !event.effects.some(({ kind }) => kind === 'routes')) return;
      const { node, time } = event;
      const { entries, routes, previous } = stateOf(distanceVector, worldView, node)!;
      tableForEach(entries, (entry, to) => {
        if (tableGet(routes, to) === tableGet(previous, to)) return;
        rows.push([timeText(time), nameOf(node), nameOf(to), ...routeCells(node, entry, nameOf)]);
      });
    },
    tables: () => [
      {
        title: { en: 'Changes of routes', zh: '路由的变化' },
        columns: [stepWords.time, stepWords.router, ...routeColumns],
        rows,
      },
    ],
  };
}

export const distanceVectorSteps: StepRecorderOf = ({ processes }, nameOf) =>
  processes.some(({ protocol, config }) => protocol === 'distance-vector' && config['tables'])
    ? afterEachUpdate(nameOf)
    : eachChange(nameOf);
