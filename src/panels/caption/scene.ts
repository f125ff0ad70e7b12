import type { EventChunk } from '../../../workers/service/contract.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import type { CaptionContext } from './describe.ts';

/** The context for describing a session's events. `frame` is the frame after the event, if available. */
export function sceneOf(session: Session, chunk: EventChunk, frame: Frame | null): CaptionContext {
  const { info, lesson } = session.store.getState();
  const { scenario, branches, recorded } = info;
  const scripted = new Set(scenario.interventions.map(({ id }) => id));
  const brought = new Set(
    recorded && !recorded.own ? branches.flatMap(({ interventions }) => interventions.map(({ id }) => id)) : [],
  );
  const names = sessionNames(session);
  return {
    chunk,
    frame,
    ttl: scenario.ttl,
    who: ({ id }) =>
      scripted.has(id) ? 'scenario' : lesson?.given?.includes(id) ? 'lesson' : brought.has(id) ? 'recording' : 'you',
    label: (line) => translate(line.key, line.args, names),
  };
}
