/**
 * A chart that splits the convergence time into failure detection, flooding and the SPF delay. Its message count leaves
 * out Hellos.
 */
import { isNote } from '../../../core/model/note.ts';
import type { ChartFold, Track } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { emptyTable, tableRemove, tableGet, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isEventOf } from '../../shared/folds/access.ts';
import { convergenceTrack, nothingSpent, withChange, withMessage, type Spent } from '../convergence-track.ts';
import { linkState } from './protocol.ts';

/**
 * The parts of the time to converge: until a router announced the change (`notice`), until the last router whose
 * routes change heard of it (`tell`), and until that router had computed its routes (`wait`).
 */
type Parts = { readonly notice: Nanoseconds; readonly tell: Nanoseconds; readonly wait: Nanoseconds };

type Seen = Spent & {
  readonly announcedAt: Nanoseconds | null;
  /** For each router with a pending SPF run, when it learnt of the change. */
  readonly due: Table<Nanoseconds>;
  /**
   * The breakdown of the time from the network's last change to the last route change; null if no route has changed
   * since.
   */
  readonly parts: Parts | null;
};

function see(value: Seen, event: TapeEvent): Seen {
  const { input, time } = event;
  if (input.kind === 'intervention') {
    return input.applied ? { ...value, since: time, announcedAt: null, parts: null, messages: 0, bytes: 0 } : value;
  }
  if (!isEventOf(linkState, event)) return value;
  const { node, effects } = event;
  let seen = value;
  for (const effect of effects) {
    if (effect.kind === 'send' && effect.message.kind !== 'Hello') {
      seen = withMessage(seen, effect.bytes, time);
    } else if (isNote(effect)) seen = withNote(seen, node, effect.key, time);
    else if (effect.kind === 'routes' && effect.changed > 0) {
      seen = withRoutes(seen, tableGet(value.due, node) ?? time, time);
    }
  }
  return seen;
}

const COMPUTED = /^link-state\.spf-(?!scheduled)/;
const ANNOUNCED = /^link-state\.originate(?!-wait)/;

function withNote(seen: Seen, node: NodeId, key: string, time: Nanoseconds): Seen {
  if (key === 'link-state.spf-scheduled') {
    return tableGet(seen.due, node) === undefined ? { ...seen, due: tableSet(seen.due, node, time) } : seen;
  }
  if (COMPUTED.test(key)) return { ...seen, due: tableRemove(seen.due, node) };
  return ANNOUNCED.test(key) && isNewAnnouncement(seen, time) ? { ...seen, announcedAt: time } : seen;
}

/** Whether an announcement is the first, or comes when all routers have long dealt with the one before. */
function isNewAnnouncement({ announcedAt, due }: Seen, time: Nanoseconds): boolean {
  return announcedAt === null || (time - announcedAt >= SECOND && tableValues(due).every((since) => since === time));
}

/** Records a router's route change. `due` is when the router learnt of the cause. */
function withRoutes(seen: Seen, due: Nanoseconds, time: Nanoseconds): Seen {
  const announced = seen.announcedAt ?? time;
  const told = Math.max(announced, due);
  return {
    ...withChange(seen, time),
    parts: { notice: announced - seen.since, tell: told - announced, wait: time - told },
  };
}

function trackOf(seen: Seen): Track {
  const { parts } = seen;
  const named = parts ? (['notice', 'tell', 'wait'] as const).map((name) => [name, parts[name]] as const) : [];
  return convergenceTrack('link-state', named, seen);
}

export const convergenceChart: ChartFold<Seen> = {
  part: 'tracks',
  on: ['start', 'receive', 'timer', 'link', 'intervention'],
  initial: { ...nothingSpent, announcedAt: null, due: emptyTable<Nanoseconds>(), parts: null },
  step: see,
  read: (value) => ({ tracks: [trackOf(value)] }),
};
