/** The verdicts of a run's checks in English, for the command line and the library. */
import type { Kernel } from '../core/kernel/kernel.ts';
import type { NoteArgs } from '../core/model/event.ts';
import type { Undecided, Violation } from '../core/model/invariant.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Exploration, Gap } from './explore/explore.ts';
import { CHOICES_MAX } from './explore/self.ts';
import { headlineSubject } from '../core/kernel/accounts.ts';
import { protocolsOf } from '../core/kernel/protocols.ts';
import { parseExpectation } from '../core/model/expectation.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { WrittenWarning } from '../io/scenarios/written-warning.ts';

function listArgs(args: NoteArgs): string {
  return Object.entries(args)
    .filter(([slot]) => slot !== 'sentence' && slot !== 'form')
    .map(([slot, value]) => `${slot} ${Array.isArray(value) ? value.join(' ') : String(value)}`)
    .join(', ');
}

/** A violation's message from its check, or its details if the check has no message. May be empty. */
export function explainViolation(
  { invariant: name, args }: Pick<Violation, 'invariant' | 'args'>,
  registry: Registry,
): string {
  // A user's algorithm comes last, and may reuse the name of a built-in check.
  const invariant = registry.flatMap(({ invariants }) => invariants).findLast((each) => each.name === name);
  const sentence = invariant?.explain?.(args) ?? listArgs(args);
  const { waited, form } = args;
  if (invariant?.within === undefined || typeof waited !== 'number') return sentence;
  const when =
    form === 'stuck'
      ? 'false with everything repaired, and no message or timer is left'
      : `false after ${waited} s without a fault`;
  return sentence === '' ? when : `${sentence} (${when})`;
}

export const undecidedTexts: { readonly [why in Undecided['why']]: string } = {
  budget: 'the run had a storm of messages or did not end, or the check’s search took too long',
  unrepaired: 'it is false at the end, but a node is still down or paused, a link cut or a packet held',
  early: 'the run ended before it had come true and stayed so, and before its deadline; hunt runs on to a verdict',
};

/** A warning for each liveness property without a verdict. */
export function undecidedWarnings({ undecided, halt }: Kernel): WrittenWarning[] {
  return undecided
    .filter(({ why }) => !halt && why !== 'budget')
    .map(({ invariant, why }) => ({
      code: 'not-judged',
      text: `“${invariant}” was not judged: ${undecidedTexts[why]}.`,
    }));
}

/** Warns if expectations on work are judged on packets, which can all arrive in time while the protocol fails. */
export function packetWarnings(scenario: Scenario, registry: Registry): WrittenWarning[] {
  const ofWork = /^(delay\w+Ms|throughputPerS|reliability|onTime|late|outages|state)$/;
  const isJudged = scenario.expect?.some((text) => ofWork.test(parseExpectation(text)!.figure));
  if (!isJudged || headlineSubject(scenario, protocolsOf(scenario, registry)).unit !== 'packets') return [];
  const text = 'Delay, throughput and reliability are judged on packets here: a slow or failed request does not count.';
  return [{ code: 'expect-packets', text }];
}

/** A warning for each `drop-next` whose message was not sent. */
export function unsentWarnings({ world }: Kernel): WrittenWarning[] {
  return world.awaitedDrops.map(({ message, from, to }) => {
    const ends = `${from === undefined ? '' : ` from ${from}`}${to === undefined ? '' : ` to ${to}`}`;
    return {
      code: 'not-dropped',
      text: `drop-next still waits for ${JSON.stringify(message)}${ends}, and dropped nothing.`,
    };
  });
}

const gapTexts: { readonly [gap in Gap]: string } = {
  limit: 'the search stopped at its limit of states or depth',
  random: `self.random was not tried with every value: of more than ${CHOICES_MAX}, only with the lowest and the highest`,
  clock: 'a handler reads self.now or self.monotonic, which stay 0 here',
};

/** Warnings about the gaps of an exploration. */
export function explorationWarnings(
  { gaps, ends, eventually }: Exploration,
  { expect = [] }: Scenario,
): WrittenWarning[] {
  const unjudged = ends === 0 ? eventually : [];
  return [
    ...gaps.map((gap) => ({ code: `incomplete-${gap}`, text: `Not complete: ${gapTexts[gap]}.` })),
    ...unjudged.map((name) => ({
      code: 'not-judged',
      text: `“${name}” was not judged: no state was found in which nothing more can happen; hunt judges it by time.`,
    })),
    ...expect.map((text) => ({ code: 'not-judged', text: `“${text}” was not judged: that takes a run or a hunt.` })),
  ];
}
