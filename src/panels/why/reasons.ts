/** Code shared by the list of causes and the drawing of its layers. */
import { useCallback } from 'react';
import { useStore } from 'zustand';
import type { BranchId, Reason, EventChunk, Why as Answer } from '../../../workers/service/contract.ts';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import { describe, type CaptionContext, type EventDescription } from '../caption/describe.ts';
import { sceneOf } from '../caption/scene.ts';
import { brokenLine } from '../../run/checks/violations.ts';
import { actionText, type Sentence } from '../../run/interventions/sentences.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { visibleMessageOf, appearanceOf } from '../../base/protocols/appearance.ts';
import type { WhyQuestion, Session } from '../../run/state/types.ts';
import type { Language } from '../../base/preferences/preferences.ts';
import { useAsync } from '../../run/state/useAsync.ts';

export function layerName(protocol: string, language: Language): string {
  return appearanceOf(protocol)?.title?.[language] ?? protocolName(protocol);
}

/** The layer in which a step happened; null for the network itself. */
export function layerOf({ event, packet }: Reason): string | null {
  const process = packet ? visibleMessageOf(packet.message, packet.process).process : event.process;
  // A packet that a router only forwarded has no known process.
  return process === '' ? null : process;
}

/** Cached, since the list and the drawing ask the same question. */
const answers = new WeakMap<WhyQuestion, { readonly branch: BranchId; readonly answer: Promise<Answer> }>();

/** The answer to the question that is asked. @returns null until the answer has arrived */
export function useWhy(session: Session): Answer | null {
  const { simulator, store } = session;
  const run = useStore(store, (state) => state.info.run);
  const branch = useStore(store, (state) => state.branch);
  const asked = useStore(store, (state) => state.asked ?? null);
  const ask = useCallback(async () => {
    if (!asked) return null;
    const known = answers.get(asked);
    if (known?.branch === branch) return known.answer;
    const answer = simulator.why(run, branch, asked.event, asked.violation?.missing ?? null);
    answers.set(asked, { branch, answer });
    answer.catch(() => answers.delete(asked));
    return answer;
  }, [simulator, run, branch, asked]);
  return useAsync(session, ask) ?? null;
}

/** Whether the chain ends at an intervention or a loss, rather than at a periodic timer. */
export function hasCause(steps: readonly Reason[]): boolean {
  const kind = steps.at(-1)?.event.input.kind;
  return kind === 'intervention' || kind === 'drop';
}

/** Prefers the chain for why something is missing, unless only the chain for what happened has a cause. */
export function wayIn({ missing, happened }: Answer): readonly Reason[] {
  return missing.length > 0 && (hasCause(missing) || !hasCause(happened)) ? missing : happened;
}

/** @param violation the loss that the step describes, if any */
export function sentenceOfStep(session: Session, reason: Reason, violation?: Violation): Sentence | string {
  const { input } = reason.event;
  if (input.kind === 'intervention') return actionText(input.intervention.do, sessionNames(session));
  return violation ? brokenLine(violation) : lineOf(session, reason);
}

function lineOf(session: Session, reason: Reason): Sentence {
  return describeStep(session, reason)?.sentence ?? { key: 'caption.before', args: {} };
}

/**
 * The caption's description of a step. The step's packet is in no loaded chunk, so the step brings the packet along.
 */
export function describeStep(session: Session, { event, packet }: Reason): EventDescription | null {
  const chunk = session.player.chunk();
  if (!chunk) return null;
  const own: EventChunk = {
    ...chunk,
    opening: { ...chunk.opening, event: event.event, flights: packet ? [packet] : [] },
    events: [],
  };
  const scene: CaptionContext = sceneOf(session, own, null);
  return describe(event, scene);
}
