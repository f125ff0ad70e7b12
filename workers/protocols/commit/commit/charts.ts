/**
 * A timeline of which nodes work, wait with their locks after voting, or are blocked; and figures for comparing runs.
 */
import type { NoteKeyOf } from '../../../core/model/note.ts';
import type { ActivityRow, ChartFold, Track } from '../../../core/model/presentation/chart.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { diskLostBy, stateOf } from '../../shared/folds/access.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import {
  emptyRow,
  openSpan,
  withCrashes,
  withSpan,
  type Span,
  type SpanRow,
  type SpanRows,
} from '../../shared/charts/spans.ts';
import { roleOf } from './panels.ts';
import { commit } from './protocol.ts';
import { DECISIONS, ENDS } from './checks.ts';
import { maxBy } from '../../../core/util/list.ts';

/** The maximum number of managers that get a lane. */
const LANES_MAX = 5;

/** Notes by which a node decides, or learns the decision. */
const ends = [...DECISIONS, ...ENDS, 'commit.refuse', 'commit.gone', 'commit.abort-for'] as const;

/** The kind of span that each note begins. */
const begins = new Map<NoteKeyOf<'commit'>, Span['kind'] | null>([
  ['commit.begin', 'works'],
  ['commit.work', 'works'],
  ['commit.prepared', 'held'],
  ['commit.blocked', 'waits'],
  ...ends.map((note) => [note, null] as const),
]);

function rowOf({ node, spans, marks }: SpanRow, worldView: WorldView): ActivityRow {
  const state = stateOf(commit, worldView, node);
  const says = state ? [{ key: `role.${roleOf(state)}` }] : worldView.isUp(node) ? [] : [{ key: 'commit.says.down' }];
  return { node, spans, marks, line: null, says };
}

/** The longest time for which a manager has held its locks since its vote. */
function longestLock(rows: SpanRows, now: Nanoseconds): readonly TextRef[] {
  const locks = rows.flatMap(({ node, spans }) => {
    const vote = spans.find(({ kind }) => kind === 'held');
    if (!vote) return [];
    const voted = Math.round(vote.from / MILLISECOND);
    const until = Math.round((spans.at(-1)!.until ?? now) / MILLISECOND);
    return [{ node, voted, until, locked: until - voted }];
  });
  const longest = maxBy(locks, ({ locked }) => locked);
  return longest ? [{ key: 'commit.sum.locked', args: longest }] : [];
}

/** How long the managers were blocked, each in its own lane. */
function blockingTrack(rows: SpanRows, now: Nanoseconds): readonly Track[] {
  const voters = rows.filter(({ spans }) => spans.some(({ kind }) => kind === 'held'));
  if (voters.length === 0) return [];
  const longest = (kinds: readonly Span['kind'][]): Nanoseconds =>
    Math.max(
      ...voters.map(({ spans }) =>
        spans
          .filter(({ kind }) => kinds.includes(kind))
          .reduce((sum, { from, until }) => sum + (until ?? now) - from, 0),
      ),
    );
  const blocked = longest(['waits']);
  const lanes = voters.slice(0, LANES_MAX).map(({ node, spans }): Track['lanes'][number] => ({
    kind: 'spans',
    name: { key: 'commit.lane', args: { node } },
    spans: spans
      .filter(({ kind }) => kind !== 'works')
      .map(({ kind, from, until }) => ({
        from,
        until,
        look: kind === 'waits' ? 'tries' : 'plain',
        text: { key: `commit.activity.${kind}` },
      })),
  }));
  const finding =
    blocked === 0
      ? { key: 'commit.track.free' }
      : { key: 'commit.track.blocked', args: { blocked: Math.round(blocked / MILLISECOND) } };
  const figures: Track['figures'] = [
    { name: { key: 'commit.figure.locked' }, value: longest(['held', 'waits']), unit: 'time' },
    { name: { key: 'commit.figure.blocked' }, value: blocked, unit: 'time' },
  ];
  return [{ id: 'blocking', finding, sums: longestLock(rows, now), lanes, figures }];
}

const phases: Omit<ChartFold<SpanRows>, 'read'> = {
  on: [...begins.keys(), 'start', 'intervention'],
  initial: [],
  step(value, event, worldView) {
    let rows = withCrashes(value, event);
    // Work ends with a crash, but a vote stays on the disk, and the locks with it.
    for (const row of rows) {
      if (row.isDown && openSpan(row)?.kind === 'works') rows = withSpan(rows, row.node, event.time, null);
    }
    const erased = diskLostBy(event);
    if (rows.some((row) => row.node === erased)) rows = withSpan(rows, erased!, event.time, null);
    // Without the setting `told`, a node is undecided from its start, and writes no note for that.
    const { node, input } = event;
    if (input.kind === 'start' && node !== null && stateOf(commit, worldView, node)?.phase === 'working') {
      rows = withSpan(rows, node, event.time, 'works');
    }
    for (const { key, args } of notesIn(event, [...begins.keys()])) {
      rows = withSpan(rows, args.node, event.time, begins.get(key) ?? null);
    }
    return rows;
  },
};

/** A node has its row before it is asked to vote, so that the page can draw its later spans. */
function rowsOfAll(rows: SpanRows, worldView: WorldView): SpanRows {
  return worldView.nodes
    .filter((node) => worldView.config(node, 'commit') !== undefined)
    .map((node) => rows.find((row) => row.node === node) ?? emptyRow(node));
}

export const phaseChart: ChartFold<SpanRows> = {
  ...phases,
  part: 'activity',
  read(value, time, worldView) {
    const rows = rowsOfAll(value, worldView);
    return { activity: rows.map((row) => rowOf(row, worldView)), sums: longestLock(rows, time) };
  },
};

export const blockingChart: ChartFold<SpanRows> = {
  ...phases,
  part: 'tracks',
  read: (value, time, worldView) => ({ tracks: blockingTrack(rowsOfAll(value, worldView), time) }),
};
