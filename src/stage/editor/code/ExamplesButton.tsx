import type { ReactNode } from 'react';
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import type { NodeChallenge } from '../../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { loadFamilies } from '../../../base/protocols/load-scenarios.ts';
import { Icon } from '../../../base/ui/icons.tsx';
import type { MenuItem } from '../../../base/ui/Menu.tsx';
import { MenuButton } from '../../../base/ui/MenuButton.tsx';
import { newAlgorithmId, newMaelstromNodeId } from '../../../run/code/addresses.ts';
import { EMPTY, hasExample } from '../../../run/code/examples.ts';
import { scenarioHash } from '../../../run/persistence/route.ts';

const exampleOf = ({ id }: Scenario): string => id.replace(/^algorithm-/, '');
/** Opens a new algorithm. The editor's current code stays among the recent runs. */
const begin = (example?: string) => () => location.assign(scenarioHash(newAlgorithmId(example)));

/** @param challenges the challenges of a Maelstrom node, whose starters serve as its examples */
export function ExamplesButton({ challenges }: { readonly challenges: readonly NodeChallenge[] | null }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const items = (scenarios: readonly Scenario[]): readonly MenuItem[] => [
    { id: EMPTY, name: text('algorithm.empty'), onSelect: begin(EMPTY) },
    { id: 'starter', name: text('algorithm.starter'), onSelect: begin() },
    ...scenarios.map((scenario, at) => ({
      id: scenario.id,
      // A title is "name: what happens".
      name: scenario.text[language].title.split(/[:：]/, 1)[0]!,
      separated: at === 0,
      onSelect: begin(exampleOf(scenario)),
    })),
  ];
  const starters = challenges?.map(({ name, title }) => ({
    id: name,
    name: title[language],
    onSelect: () => location.assign(scenarioHash(newMaelstromNodeId(name))),
  }));
  const loadItems = async (): Promise<readonly MenuItem[]> => {
    if (starters) return starters;
    const all = (await loadFamilies()).flatMap(({ scenarios }) => scenarios);
    return items(all.filter((each) => hasExample(exampleOf(each))));
  };
  return (
    <MenuButton className="btn ghost" title={text('algorithm.examples')} loadItems={loadItems}>
      {text('algorithm.examples')}
      <Icon name="down" size={14} />
    </MenuButton>
  );
}
