/** The timer settings of a protocol that elects a leader, and warnings about their conflicts. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { ConfigOf, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { isObject, type JsonObject } from '../../../core/util/json.ts';
import type { Conflicts } from './conflicts.ts';

const [USUAL_MIN, USUAL_MAX] = [150 * MILLISECOND, 300 * MILLISECOND];
const timer = { type: 'duration', minimum: MILLISECOND, maximum: DAY } as const;

/** The default minimum election timeout if the maximum is at or below the `usual` minimum: half of the maximum. */
export function halfIfBelow({ electionTimeoutMax: max }: JsonObject, usual: Nanoseconds): Nanoseconds | undefined {
  return typeof max === 'number' && max <= usual ? Math.max(MILLISECOND, Math.floor(max / 2)) : undefined;
}

/**
 * Timeouts are those that section 9.3 of Raft's paper recommends; a heartbeat every half of the shortest. An election
 * timeout is drawn uniformly from [min, max] (section 5.2); it is `min` where `max` is less.
 */
export const electionTiming = {
  electionTimeoutMin: { ...timer, default: USUAL_MIN, follows: (given) => halfIfBelow(given, USUAL_MIN) },
  electionTimeoutMax: {
    ...timer,
    default: USUAL_MAX,
    follows: ({ electionTimeoutMin: min }) =>
      typeof min === 'number' && min >= USUAL_MAX ? Math.min(DAY, 2 * min) : undefined,
  },
  heartbeatInterval: { ...timer, default: 75 * MILLISECOND },
} as const satisfies Settings;

/** A scenario that scripts its candidates needs no random timeouts. */
function isScripted({ workload, interventions }: Scenario): boolean {
  const requests = [...workload, ...interventions.map((each) => each.do)];
  return requests.some((each) => 'request' in each && isObject(each.request) && each.request['kind'] === 'campaign');
}

export function timingConflicts(
  scenario: Scenario,
  { electionTimeoutMin: min, electionTimeoutMax: max }: ConfigOf<typeof electionTiming>,
  conflicts: Conflicts<keyof typeof electionTiming>,
): ProtocolWarning[] {
  const { given } = conflicts;
  const completed = (name: 'electionTimeoutMin' | 'electionTimeoutMax', from: typeof name): ProtocolWarning[] => {
    const isCompleted = !(name in given) && electionTiming[name].follows(given) !== undefined;
    return conflicts.when(isCompleted, 'setting-completed', name, from);
  };
  const isRangeEmpty = max < min || (max === min && !isScripted(scenario));
  return [
    ...completed('electionTimeoutMin', 'electionTimeoutMax'),
    ...completed('electionTimeoutMax', 'electionTimeoutMin'),
    ...conflicts.when(isRangeEmpty, 'range-empty', 'electionTimeoutMax', 'electionTimeoutMin'),
    ...conflicts.outlasts('electionTimeoutMin', 'heartbeatInterval'),
  ];
}
