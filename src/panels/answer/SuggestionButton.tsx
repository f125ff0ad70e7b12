import { use, useState, type ReactNode } from 'react';
import { changesRun, type Suggestion } from '../../../workers/core/model/presentation/suggestion.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon, type IconName } from '../../base/ui/icons.tsx';
import { OpenMenuContext } from '../../base/ui/open-menu.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import { longNames } from '../../run/state/session-names.ts';
import { performSuggestion } from './perform-suggestion.ts';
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

type Props = { readonly runs: readonly RunOnPage[]; readonly suggestion: Suggestion };

/** Performs the scenario's suggested action. For a question about two runs, it first reopens the second run. */
export function SuggestionButton({ runs, suggestion }: Props): ReactNode {
  const text = useText();
  const openMenu = use(OpenMenuContext);
  const { compare } = use(CompareContext);
  const [isBusy, setBusy] = useState(false);
  const first = runs[0]!.session;
  const { scenario } = first.store.getState().info;
  const label = suggestionLabel(suggestion, scenario, longNames(first), runs.length > 1);
  const lacksSecondRun = suggestion.compares === true && runs.length === 1;
  const perform = async (): Promise<void> => {
    if (lacksSecondRun) return compare(scenario.opening.beside ?? {});
    const sessions = runs.map(({ session }) => session);
    const isDone = await performSuggestion(sessions, suggestion).catch(() => false);
    if (isDone && (suggestion.open === 'hunt' || suggestion.open === 'explore')) openMenu(suggestion.open);
  };
  const press = (): void => {
    setBusy(true);
    void perform().finally(() => setBusy(false));
  };
  return (
    <button
      type="button"
      className="btn primary suggestion"
      aria-disabled={isBusy}
      onClick={isBusy ? undefined : press}
    >
      <Icon name={lacksSecondRun ? 'beside' : iconFor(suggestion)} />
      <span>{lacksSecondRun ? text('answer.compare') : label}</span>
    </button>
  );
}
