import { Fragment, type ReactNode } from 'react';
import type { Wait } from '../../../workers/core/model/consequence.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { actionSentence, type Sentence } from '../../run/interventions/sentences.ts';
import { isDrawn } from '../../run/state/branches.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { usePlayheadTime } from '../../run/state/useFrame.ts';
import { CaptionText } from './CaptionText.tsx';
import { describe, describeNext } from './describe.ts';
import { sceneOf } from './scene.ts';
import { formatAmount } from '../charts/amounts.ts';
import { summarise, type Summary } from '../consequence/sentences.ts';
import type { Aftermath } from './useAftermath.ts';

/** What has come of a run's last fault; null if that is not known. */
export function summariseFault(session: Session): Summary | null {
  const state = session.store.getState();
  const { followed, info } = state;
  const chunk = session.player.chunk();
  if (!followed || !chunk) return null;
  const keyLine = followed.keyEvent && describe(followed.keyEvent, sceneOf(session, chunk, null)).sentence;
  const unit = followed.outage && info.subject?.countsBelow ? 'work' : (info.subject?.unit ?? 'packets');
  const summary = summarise(followed, unit, sessionNames(session), keyLine);
  return needsRouting(state) ? { ...summary, more: [{ key: 'consequence.needs-routing', args: {} }] } : summary;
}

/** Whether a fault in a drawn network has met neither traffic nor routers. */
export function needsRouting({ followed, info }: SessionState): boolean {
  if (!followed || followed.rerouting || !info.scenario.runs || isDrawn(followed.action)) return false;
  return info.subject?.unit === 'packets' && followed.done + followed.failed === 0;
}

function Sentences({ list }: { readonly list: readonly Sentence[] }): ReactNode {
  return list.map(({ key, args }) => (
    <Fragment key={key}>
      <Text id={key} args={args} />{' '}
    </Fragment>
  ));
}

/** What is waited for with its countdown, or the result: of two runs, a line each. */
export function AftermathText({
  aftermath,
  runs,
}: {
  readonly aftermath: Aftermath;
  readonly runs: readonly RunOnPage[];
}): ReactNode {
  const text = useText();
  if (aftermath.kind === 'waiting') return <Countdown session={aftermath.session} wait={aftermath.wait} />;
  const more = runs.length === 1 ? (summariseFault(aftermath.session)?.more ?? []) : [];
  return (
    <CaptionText>
      {runs.map(({ session, letter }) => {
        const summary = summariseFault(session);
        return summary ? (
          <p key={letter}>
            {runs.length > 1 ? text('caption.of', { run: letter }) : null}
            <Sentences list={summary.main} />
          </p>
        ) : null;
      })}
      {more.length > 0 ? (
        <div className="why">
          <span>
            <Sentences list={more} />
          </span>
        </div>
      ) : null}
    </CaptionText>
  );
}

function Countdown({ session, wait: { until } }: { readonly session: Session; readonly wait: Wait }): ReactNode {
  const { player, store } = session;
  const time = usePlayheadTime(session);
  const { followed, index } = store.getState();
  const chunk = player.chunk();
  const mark = index?.marks.find(({ kind, event }) => kind === 'intervention' && event === followed?.fault.event);
  if (!chunk || !mark?.do) return <div className="say" />;
  const scene = sceneOf(session, chunk, null);
  const span = formatAmount(Math.max(0, until.time - time), 'time');
  return (
    <CaptionText>
      <p className="countdown">
        <Text id="consequence.waiting" args={{ span, what: scene.label(describeNext(until, scene)) }} />
      </p>
      <div className="why">
        <span>
          <Sentences list={[actionSentence(mark.do, scene.who(mark))]} />
        </span>
      </div>
    </CaptionText>
  );
}

type Repair = Extract<Intervention, { kind: 'restore' | 'heal' | 'restart' | 'resume' }>;

function findRepair(action: Intervention, { player }: Session): Repair | null {
  if (action.kind === 'cut') return { kind: 'restore', link: action.link };
  if (action.kind === 'partition') return { kind: 'heal', links: action.cuts.map(({ link }) => link) };
  if (action.kind === 'pause') return { kind: 'resume', node: action.node };
  if (action.kind !== 'crash' && action.kind !== 'stop') return null;
  const isBack = player.frame()?.nodes.some(({ spec, up }) => up && spec.id === action.node);
  return isBack ? null : { kind: 'restart', node: action.node };
}

export function AftermathButtons({ aftermath: { kind, session } }: { readonly aftermath: Aftermath }): ReactNode {
  const text = useText();
  const { player, store } = session;
  const { followed } = store.getState();
  if (!followed) return null;
  const repair = kind === 'result' && followed.isOwn ? findRepair(followed.action, session) : null;
  const go = (): void => {
    player.pause();
    player.seekEvent((kind === 'result' ? followed.fault : followed.end).event);
  };
  return (
    <div className="aftermath">
      {/* One button for both ways keeps the focus. */}
      <button type="button" className={kind === 'result' ? 'btn primary' : 'btn ghost'} onClick={go}>
        <Icon name={kind === 'result' ? 'stepForward' : 'nextMark'} />
        {text(kind === 'result' ? 'consequence.step-through' : 'consequence.jump')}
      </button>
      {repair ? (
        <button type="button" className="btn ghost" onClick={() => void session.act(repair).then(() => player.play())}>
          {text(`consequence.repair.${repair.kind}`)}
        </button>
      ) : null}
    </div>
  );
}
