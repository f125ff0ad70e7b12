import type { RunInfo } from '../../../workers/service/contract.ts';
import { factsOfBranch } from '../state/branches.ts';
import { currentDraft } from '../state/drafts.ts';
import { hiddenAmong } from '../state/layers.ts';
import { lessonOf } from '../state/lesson.ts';
import type { Source } from '../state/source.ts';
import type { SessionState } from '../state/types.ts';
import { openedBranches } from './restart.ts';
import type { SessionOptions } from './session.ts';

/** The state of a newly opened run: from its recording if it has one, or else from its scenario's opening. */
export function initialState(source: Source, info: RunInfo, options: SessionOptions): SessionState {
  const recorded = info.recorded && {
    ...info.recorded,
    ...(source.kind === 'recording' && source.own && { own: true }),
  };
  const branches = openedBranches(info);
  const current = recorded?.branch ?? branches[0]?.branch ?? 0;
  const facts = { ...info, ...factsOfBranch(branches, current) };
  const drafts = (source.kind === 'recording' && source.kept?.drafts) || [];
  return {
    info: { ...facts, ...(recorded && { recorded }) },
    branches,
    branch: current,
    undone: recorded?.undone ?? [],
    index: null,
    playing: false,
    startsPaused: options.paused ?? false,
    speed: recorded?.speed ?? facts.scenario.opening.speed,
    isAuto: recorded?.speed === undefined,
    selection: null,
    positions: recorded?.positions ?? {},
    comment: recorded?.comment ?? '',
    lesson: lessonOf(source, recorded),
    drafts,
    ...(currentDraft({ branches, branch: current, drafts }) && { writing: true }),
    hidden: recorded?.hidden ? hiddenAmong(facts, recorded.hidden) : (facts.belowSubject ?? []),
    hover: null,
    tool: 'select',
    // Of all recordings only traces have charts. In a low window their waterfall would cover the stage.
    drawer: options.drawer ?? (facts.isCapture && facts.charts && globalThis.innerHeight >= 700 ? 'charts' : 'closed'),
    idle: false,
    problem: null,
    stoppedAt: null,
  };
}
