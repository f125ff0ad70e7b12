import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Reason } from '../../../workers/service/contract.ts';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { isStacked } from '../shared/drawer-pages.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { InspectorHeader } from '../shared/InspectorHeader.tsx';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Session } from '../../run/state/types.ts';
import { askWhy } from '../shared/ask-why.ts';
import { hasCause, layerName, layerOf, sentenceOfStep, useWhy, wayIn } from './reasons.ts';
import { DelayWaterfall } from '../follow/DelayWaterfall.tsx';
import { Trials } from './Trials.tsx';
import './why.css';

/** The causal chain of an event, step by step from the effect to its cause. A click seeks to a step. */
export function Why({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const asked = useStore(session.store, (state) => state.asked ?? null);
  const answer = useWhy(session);
  const body = useRef<HTMLDivElement>(null);
  // Move the focus here: the answer is some twenty tab stops away from its button.
  useEffect(() => {
    if (!body.current?.contains(document.activeElement)) body.current?.focus({ preventScroll: true });
  }, [asked]);
  if (!asked) return null;
  const { violation } = asked;
  const first = answer ? wayIn(answer) : [];
  return (
    <NamesContext value={sessionNames(session)}>
      <div ref={body} className="inspectorbody why" tabIndex={-1} aria-busy={answer === null}>
        <InspectorHeader session={session} picture={null} title={text('why.title')} subtitle={text('why.times')} />
        {violation ? <Others session={session} violation={violation} /> : null}
        <CauseList session={session} steps={first} {...(violation && { violation })} />
        {answer && first !== answer.happened && hasCause(answer.happened) ? (
          <>
            <h3>{text('why.moment')}</h3>
            <CauseList session={session} steps={answer.happened} />
          </>
        ) : null}
        {answer?.course ? (
          <section className="spent">
            <DelayWaterfall spans={answer.course.spans} />
            <p className="ways">
              <span className="taken">{text('why.taken')}</span>
              {answer.course.lost.length > 0 ? <span className="lost">{text('why.lost')}</span> : null}
            </p>
          </section>
        ) : null}
        {answer && violation ? (
          <Trials session={session} loss={violation} cause={first.at(-1)?.event.event ?? null} />
        ) : null}
      </div>
    </NamesContext>
  );
}

/** Buttons for the previous and the next loss of the same kind. */
function Others({ session, violation }: { readonly session: Session; readonly violation: Violation }): ReactNode {
  const text = useText();
  const losses = useStore(session.store, (state) => state.index?.losses) ?? [];
  const own = losses.filter(({ invariant }) => invariant === violation.invariant);
  const at = own.findIndex(
    ({ event, args }) => event === violation.event && JSON.stringify(args) === JSON.stringify(violation.args),
  );
  if (at < 0 || own.length < 2) return null;
  const go = (to: Violation | undefined): void => {
    if (to) askWhy(session, to);
  };
  return (
    <div className="others">
      <span>{text('why.which', { at: formatCount(at + 1), count: formatCount(own.length) })}</span>
      <IconButton icon="left" name={text('why.previous')} disabled={at === 0} onClick={() => go(own[at - 1])} />
      <IconButton
        icon="right"
        name={text('why.next')}
        disabled={at === own.length - 1}
        onClick={() => go(own[at + 1])}
      />
    </div>
  );
}

type CauseListProps = {
  readonly session: Session;
  readonly steps: readonly Reason[];
  /** The loss that the first step describes, if any. */
  readonly violation?: Violation;
};

function CauseList({ session, steps, violation }: CauseListProps): ReactNode {
  const now = useFrame(session)?.playhead.event;
  const cause = steps.at(-1)?.event.time ?? 0;
  const language = useLanguage();
  const hidden = useStore(session.store, (state) => state.hidden) ?? [];
  return (
    <ol className="reasons">
      {steps.map((reason, at) => {
        const { event } = reason;
        const layer = layerOf(reason);
        if (at > 0 && layer !== null && hidden.includes(layer)) return null;
        const said = sentenceOfStep(session, reason, at === 0 ? violation : undefined);
        return (
          <li key={event.event} className={event.input.kind === 'intervention' ? 'hand' : undefined}>
            <button
              type="button"
              aria-current={event.event === now ? 'step' : undefined}
              onClick={() => session.player.seekEvent(event.event)}
            >
              <i>{at + 1}</i>
              <span>
                {isStacked(session) && layer !== null ? <small>{layerName(layer, language)}</small> : null}
                {typeof said === 'string' ? said : <Text id={said.key} args={said.args} />}
              </span>
              <time>{formatCount(Math.round((event.time - cause) / 1e6))}</time>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
