import type { ReactNode } from 'react';
import { useLanguage } from '../../base/i18n/text.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { showsDetails } from '../../run/state/details.ts';
import type { Session } from '../../run/state/types.ts';
import { useIsPseudocodeOpen } from '../../panels/pseudocode/visibility.ts';
import type * as DeferredUi from './deferred-ui.ts';

type Props = { readonly session: Session };

const nothing = (): null => null;

/** Empty stand-ins that reserve the room of the deferred UI, so that nothing moves when the deferred UI arrives. */
export const placeholders: typeof DeferredUi = {
  AnswerColumn: Question,
  Bar: () => <header className="bar" />,
  Caption: FirstWords,
  Drawer,
  Inspector,
  LiveMetrics: () => <div className="livemetrics" />,
  // "Auto" stands still, or it might play past a key step that is not listed yet. The calm first screen lists none.
  followFaults({ player, store }) {
    if (!store.getState().calm) player.playback.auto = { pace: () => null };
    return () => {};
  },
  keepFocus: () => () => {},
  startAutosave: () => () => {},
  mountInput: () => {},
  showDetailsOnDemand: () => () => {},
  writePlayheadAttributes: () => () => {},
  Sliders,
  StageChips: nothing,
  StageKey: nothing,
  BrokenRoutes: nothing,
  StageRoute: nothing,
  StageConditions: nothing,
  StageTable: nothing,
  StageView: nothing,
  StageTools: nothing,
  Transport: () => <footer className="transport" />,
};

/** A placeholder caption with the text that most runs open with. */
function FirstWords({ session }: Props): ReactNode {
  const { recorded, scenario } = session.store.getState().info;
  const words = scenario.text[useLanguage()];
  return (
    <div className="caption">
      <div className="say folded">{recorded ? null : <p className="watch">{words.watch}</p>}</div>
    </div>
  );
}

/** The families' lists of sliders load later, so `prefetch.js` has noted the number for a built-in scenario. */
function Sliders({ session }: Props): ReactNode {
  const own = session.store.getState().info.scenario.sliders;
  const length = own?.length ?? Number(document.documentElement.dataset['sliders'] ?? 0);
  const fields = Array.from({ length }, (_, at) => <div key={at} className="slider" />);
  return length > 0 ? <div className="sliders">{fields}</div> : null;
}

function Question({ session }: Props): ReactNode {
  const question = session.store.getState().info.scenario.text[useLanguage()].try;
  return (
    <div className={question === '' ? 'answercard' : 'answercard asks unchanged'}>
      {question && <h2>{question}</h2>}
    </div>
  );
}

function Inspector({ session }: Props): ReactNode {
  const isOpen = useIsPseudocodeOpen(session);
  const { selection, asksOnly } = session.store.getState();
  return isOpen || (selection && !asksOnly) ? <section className="inspector only-desk" /> : null;
}

function Drawer({ session }: Props): ReactNode {
  const state = session.store.getState();
  return (useMedia(PHONE) && !state.calm) || showsDetails(state) ? <div className="drawer" /> : null;
}
