import { use, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { changesRun, type Suggestion } from '../../../workers/core/model/presentation/suggestion.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon, type IconName } from '../../base/ui/icons.tsx';
import { OpenMenuContext } from '../../base/ui/open-menu.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { hasSuggestion, performSuggestion, untouchedBranch } from './perform-suggestion.ts';
import { suggestionLabel } from './suggestion-label.ts';

const icons: { readonly [kind: string]: IconName } = {
  cut: 'scissors',
  partition: 'scissors',
  restore: 'heal',
  heal: 'heal',
  crash: 'crash',
  restart: 'restart',
};

function iconFor(suggestion: Suggestion): IconName {
  return icons[suggestion.do?.[0]?.kind ?? ''] ?? (changesRun(suggestion) ? 'play' : 'eye');
}

type Props = {
  readonly runs: readonly RunOnPage[];
  /** The sentence that the button belongs to is shown. */
  readonly opening: boolean;
};

/** Does what the scenario suggests. It outlasts its sentence until somebody has done something to the run. */
export function SuggestionButton({ runs, opening }: Props): ReactNode {
  // The label follows the language.
  useText();
  const openMenu = use(OpenMenuContext);
  const [state, setState] = useState<'ready' | 'busy' | 'shown'>('ready');
  const first = runs[0]!.session;
  const scenario = useStore(first.store, ({ info }) => info.scenario);
  const isFirstUntouched = useStore(first.store, (now) => now.branch === untouchedBranch(now));
  const isLastUntouched = useStore(runs.at(-1)!.session.store, (now) => now.branch === untouchedBranch(now));
  const isFirstChanged = useStore(first.store, hasSuggestion);
  const isLastChanged = useStore(runs.at(-1)!.session.store, hasSuggestion);
  const { suggestion } = scenario;
  const isWaiting = isFirstUntouched && isLastUntouched && state !== 'shown' && !first.store.getState().info.recorded;
  if (!suggestion || isFirstChanged || isLastChanged || !(opening || isWaiting)) return null;
  const perform = async (): Promise<void> => {
    setState('busy');
    const sessions = runs.map(({ session }) => session);
    const isDone = await performSuggestion(sessions, suggestion).catch(() => false);
    setState(isDone && !changesRun(suggestion) ? 'shown' : 'ready');
    if (isDone && (suggestion.open === 'hunt' || suggestion.open === 'explore')) openMenu(suggestion.open);
  };
  return (
    <button
      type="button"
      className={opening ? 'btn primary suggestion' : 'btn suggestion'}
      aria-disabled={state === 'busy'}
      onClick={state === 'busy' ? undefined : () => void perform()}
    >
      <Icon name={iconFor(suggestion)} />
      <span>{suggestionLabel(suggestion, scenario, sessionNames(first), runs.length > 1)}</span>
    </button>
  );
}
