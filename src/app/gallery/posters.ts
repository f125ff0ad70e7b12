/**
 * The gallery's thumbnails show a scenario at a fault or a busy moment, and a recent run at its last position.
 * Where all scenarios of a protocol would look alike, the thumbnail is a chart of the run.
 */
import { useEffect, useMemo, useState } from 'react';
import type {
  PartsByNode,
  Result,
  BranchId,
  Measures,
  Opening,
  PacketInFlight,
  RunInfo,
  Simulator,
} from '../../../workers/service/contract.ts';
import { BRANCHES_MAX, HORIZONS_MAX } from '../../../workers/core/model/recording.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { appearanceOf, kindsIn, loadAppearances } from '../../base/protocols/appearance.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { factsOfBranch, openedBranches } from '../../run/state/branches.ts';

/** The number of candidate moments that are compared. */
const MOMENTS = 5;
/** At the speed "even", the pictured range ends this many steps after the opening. */
const STEPS = 40;
/** A thumbnail needs few keyframes, so their memory budget is small (bytes). */
const KEYFRAME_BUDGET = 8_000_000;
/** Simulating more events than this takes too long for a thumbnail. */
const EVENTS_MAX = 100_000;

/** The number of pictures cached for the next visit. */
const KEPT = 60;

/** A snapshot of a run. For a network with few nodes, it includes the packets for a sequence diagram. */
export type Poster = Opening & {
  /** The scenario at that moment, with the run's edits: a network drawn or built by hand exists only in those. */
  readonly scenario: Scenario;
  readonly parts: PartsByNode;
  readonly packets?: readonly PacketInFlight[];
  readonly result?: Measures | null;
};

/** A network of up to `FEW_NODES` nodes is pictured as a sequence diagram of `SEQUENCE_EVENTS` events. */
const FEW_NODES = 3;
const SEQUENCE_EVENTS = 320;

type Shot = { readonly name: string; readonly take: (simulator: Simulator) => Promise<Poster | null> };

type Moment = { readonly branch: BranchId; readonly event: number; readonly result?: Measures | null };

const taken = new Map<string, Poster | null>();

/** Opens a temporary run, and takes its picture after one event. */
async function pictureOf(
  simulator: Simulator,
  opened: Result<RunInfo>,
  where: (run: RunInfo) => Promise<Moment>,
): Promise<Poster | null> {
  if (!opened.ok) return null;
  const { run } = opened.value;
  const { branch, event, result = null } = await where(opened.value);
  const { scenario, parts } = { ...opened.value, ...factsOfBranch(openedBranches(opened.value), branch) };
  await loadAppearances(scenario.processes.map(({ protocol }) => protocol));
  const chunk = await simulator.chunk({ run, branch, first: event + 1, length: 1, watch: null }, 'ahead');
  const isFew = scenario.topology.nodes.length <= FEW_NODES;
  const story = isFew
    ? await simulator.chunk({ run, branch, first: 0, length: SEQUENCE_EVENTS, watch: null }, 'ahead')
    : null;
  await simulator.close(run);
  if (!chunk) return null;
  // Halfway to the next event, the packets that were just sent have left their nodes.
  const time = (chunk.opening.time + (chunk.events[0] ?? chunk.opening).time) / 2;
  return { ...chunk.opening, time, scenario, parts, result, packets: story?.events.flatMap(packetsOf) ?? [] };
}

function packetsOf({ effects, process, event }: TapeEvent): readonly PacketInFlight[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.flight && process !== null
      ? [{ ...effect, process, flight: effect.flight, sent: event }]
      : [],
  );
}

/** A result is measured at this multiple of the last scripted event's or the opening's time, with a minimum. */
const RESULT_AFTER = 1.6;
const RESULT_TIME_MIN = 2 * SECOND;

/** Frames are drawn empty, and a chain or a full mesh has no shape of its own. */
export function looksAlike({ topology, processes }: Scenario): boolean {
  const { nodes, links } = topology;
  const hasShape = links.length >= nodes.length && 2 * links.length < nodes.length * (nodes.length - 1);
  const kinds = [...kindsIn({ topology, processes }).values()];
  return (
    kinds.some(({ outline }) => outline === 'frame') || (!hasShape && kinds.every(({ column }) => column === undefined))
  );
}

/** The range of a branch's events from which the picture is chosen, and the last event that a chart covers. */
type Story = { readonly branch: BranchId; readonly from: number; readonly until: number; readonly end: number };

/** The range to picture, including the faults that the scenario's question is about. */
async function storyOf(simulator: Simulator, { run, scenario }: RunInfo): Promise<Story> {
  const { opening, interventions, horizon, suggestion } = scenario;
  const planned = suggestion?.do && (await simulator.planSuggestion(run, 0, suggestion, opening.time));
  const { edits, time } = planned?.ok ? planned.value : { edits: [], time: opening.time };
  let branch = 0;
  for (const edit of edits) {
    const made = await simulator.branch(run, branch, edit);
    if (made.ok) branch = made.value.branch;
  }
  const last = Math.max(time, ...interventions.map(({ at }) => at.time));
  const endTime = Math.min(horizon, Math.max(RESULT_TIME_MIN, Math.round(last * RESULT_AFTER)));
  const from = opening.time === 0 ? 0 : await simulator.locate(run, branch, opening.time);
  const end = await simulator.locate(run, branch, endTime);
  return { branch, from, end, until: opening.speed === 'even' ? Math.min(end, from + STEPS) : end };
}

/** Scores a moment: a fault counts most, then packets in flight, queued requests, roles and a search's paths. */
function interestOf({ nodes, links, flights }: Opening): number {
  const views = nodes.flatMap(({ processes }) => processes.map(({ view }) => view));
  const hasFault = nodes.some(({ up }) => !up) || links.some(({ state }) => state.cut.some((at) => at !== null));
  const drawn = views.map(({ line, search }) => (line?.waiting.length ?? 0) + (search?.ways.length ?? 0));
  const roles = new Set(views.map(({ role }) => role)).size;
  return (hasFault ? 1000 : 0) + flights.length + 5 * roles + drawn.reduce((sum, count) => sum + count, 0);
}

/** The highest-scoring of some sampled events; the last wins a tie. */
async function tellingEvent(simulator: Simulator, { run }: RunInfo, { branch, from, until }: Story): Promise<number> {
  let best = { event: from, interest: 0 };
  for (let moment = 1; moment <= MOMENTS; moment++) {
    const first = from + Math.round(((until - from) * moment) / MOMENTS) + 1;
    const chunk = await simulator.chunk({ run, branch, first, length: 1, watch: null }, 'ahead');
    const interest = chunk ? interestOf(chunk.opening) : 0;
    if (chunk && interest >= best.interest) best = { event: chunk.opening.event, interest };
  }
  return best.event;
}

async function momentOf(simulator: Simulator, info: RunInfo): Promise<Moment> {
  const { run, scenario } = info;
  const story = await storyOf(simulator, info);
  const event = await tellingEvent(simulator, info, story);
  // A chart covers the whole story, whereas a route is measured at the pictured event.
  const result = await simulator.measure(run, story.branch, looksAlike(scenario) ? story.end : event);
  const prefersCharts = scenario.processes.some(({ protocol }) => appearanceOf(protocol)?.opensAtCharts);
  return { branch: story.branch, event, result: result && { ...result, ...(prefersCharts && { activity: [] }) } };
}

function posterOfScenario({ id }: Scenario): Shot {
  return {
    name: id,
    async take(simulator) {
      const opened = await simulator.open({ scenario: id, keyframeBudget: KEYFRAME_BUDGET });
      return pictureOf(simulator, opened, (info) => momentOf(simulator, info));
    },
  };
}

function posterOfRun(run: RecentRun): Shot {
  const { recording } = run;
  const { branch, branches, playhead, scenario } = recording;
  const isLate = branches.some(({ edit }) => edit.kind === 'add' && edit.at.time > HORIZONS_MAX * scenario.horizon);
  const isSlow = playhead > EVENTS_MAX || branches.length > BRANCHES_MAX || isLate;
  return {
    // The name includes the time of the last change, so that a changed run gets a new picture.
    name: `${run.id} ${run.at}`,
    take: async (simulator) =>
      isSlow
        ? null
        : pictureOf(simulator, await simulator.openRecording(recording), async () => ({ branch, event: playhead })),
  };
}

/** The cached poster, or else a new one. */
async function posterOf({ name, take }: Shot, simulator: Simulator): Promise<Poster | null> {
  const known = taken.get(name);
  const poster = known === undefined ? await take(simulator) : known;
  taken.delete(name);
  taken.set(name, poster);
  if (taken.size > KEPT) taken.delete(taken.keys().next().value!);
  return poster;
}

/** Pictures are taken one after the other, so the worker stays free for whatever is opened meanwhile. */
const lastTurns = new WeakMap<Simulator, Promise<void>>();

/** The picture of a scenario or of a recent run. It is taken only while its card is in view. */
export function usePoster(simulator: Simulator, subject: Scenario | RecentRun, isInView: boolean): Poster | undefined {
  const shot = useMemo(() => ('recording' in subject ? posterOfRun(subject) : posterOfScenario(subject)), [subject]);
  const [shown, setShown] = useState<{ readonly name: string; readonly poster: Poster | null }>();
  const isShown = shown?.name === shot.name;
  useEffect(() => {
    if (!isInView || isShown) return undefined;
    let left = false;
    const take = async (): Promise<void> => {
      if (!left) setShown({ name: shot.name, poster: await posterOf(shot, simulator) });
    };
    // After a worker crash no more pictures are taken, and the cards keep their static networks.
    const turn = (lastTurns.get(simulator) ?? Promise.resolve()).then(take).catch(() => undefined);
    lastTurns.set(simulator, turn);
    return () => {
      left = true;
    };
  }, [simulator, shot, isInView, isShown]);
  return (isShown ? shown.poster : taken.get(shot.name)) ?? undefined;
}
