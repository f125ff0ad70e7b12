import type { Recorded, RunInfo } from '../../../workers/service/contract.ts';
import { factsOfBranch, openedBranches } from '../state/branches.ts';
import { currentDraft } from '../state/drafts.ts';
import { hiddenAmong } from '../state/layers.ts';
import { lessonOf } from '../state/lesson.ts';
import type { Source } from '../state/source.ts';
import type { SessionState } from '../state/types.ts';
import type { SessionOptions } from './session.ts';

function recordedIn(source: Source, { recorded }: RunInfo): Recorded | undefined {
  return recorded && { ...recorded, ...(source.kind === 'recording' && source.own && { own: true }) };
}

/** What the author of a recording had set on the page; without a recording, the defaults. */
function savedView(facts: SessionState['info'], recorded: Partial<Recorded> = {}) {
  const { undone = [], speed, positions = {}, comment = '', hidden } = recorded;
  return {
    undone,
    speed: speed ?? facts.scenario.opening.speed,
    isAuto: speed === undefined,
    positions,
    partPositions: recorded.partPositions,
    comment,
    hidden: hidden ? hiddenAmong(facts, hidden) : (facts.belowSubject ?? []),
  };
}

/** Of all recordings only traces have charts. In a low window their waterfall would cover the stage. */
const firstDrawer = ({ isCapture, charts }: SessionState['info']): SessionState['drawer'] =>
  isCapture && charts && globalThis.innerHeight >= 700 ? 'charts' : 'closed';

/** The state of a newly opened run: from its recording if it has one, or else from its scenario's opening. */
export function initialState(source: Source, info: RunInfo, options: SessionOptions): SessionState {
  const recorded = recordedIn(source, info);
  const branches = openedBranches(info);
  const current = recorded?.branch ?? branches[0]?.branch ?? 0;
  const facts = { ...info, ...factsOfBranch(branches, current) };
  const drafts = (source.kind === 'recording' && source.kept?.drafts) || [];
  return {
    info: { ...facts, ...(recorded && { recorded }) },
    branches,
    branch: current,
    ...savedView(facts, recorded),
    index: null,
    playing: false,
    startsPaused: options.paused ?? false,
    selection: null,
    lesson: lessonOf(source, recorded),
    drafts,
    ...(currentDraft({ branches, branch: current, drafts }) && { writing: true }),
    hover: null,
    tool: 'select',
    drawer: options.drawer ?? firstDrawer(facts),
    idle: false,
    problem: null,
    stoppedAt: null,
  };
}
