import type { ReactNode } from 'react';
import type { Wait } from '../../../workers/core/model/consequence.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { actionSentence } from '../../run/interventions/sentences.ts';
import type { Session } from '../../run/state/types.ts';
import { usePlayheadTime } from '../../run/state/useFrame.ts';
import { CaptionText } from './CaptionText.tsx';
import { describeNext } from './describe.ts';
import { sceneOf } from './scene.ts';
import { formatAmount } from '../charts/amounts.ts';

/** The condition that the run waits for after a fault, and the time left. */
export function Countdown({ session, wait: { until } }: { readonly session: Session; readonly wait: Wait }): ReactNode {
  const { player, store } = session;
  const time = usePlayheadTime(session);
  const { followed, index } = store.getState();
  const chunk = player.chunk();
  const mark = index?.marks.find(({ kind, event }) => kind === 'intervention' && event === followed?.fault.event);
  if (!chunk || !mark?.do) return <div className="say" />;
  const scene = sceneOf(session, chunk, null);
  const done = actionSentence(mark.do, scene.who(mark));
  const span = formatAmount(Math.max(0, until.time - time), 'time');
  return (
    <CaptionText>
      <p className="countdown">
        <Text id="consequence.waiting" args={{ span, what: scene.label(describeNext(until, scene)) }} />
      </p>
      <div className="why">
        <span>
          <Text id={done.key} args={done.args} />
        </span>
      </div>
    </CaptionText>
  );
}
