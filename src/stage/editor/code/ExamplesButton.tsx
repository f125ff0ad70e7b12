import { useState, type ReactNode } from 'react';
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import type { NodeChallenge } from '../../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { loadFamilies } from '../../../base/protocols/scenarios.ts';
import { Icon } from '../../../base/ui/icons.tsx';
import { Menu, type MenuItem } from '../../../base/ui/Menu.tsx';
import { newAlgorithmId, newMaelstromNodeId } from '../../../run/code/addresses.ts';
import { EMPTY, hasExample } from '../../../run/code/examples.ts';
import { scenarioHash } from '../../../run/persistence/route.ts';

type Opened = { readonly at: { readonly x: number; readonly y: number }; readonly scenarios: readonly Scenario[] };

const exampleOf = ({ id }: Scenario): string => id.replace(/^algorithm-/, '');
/** Opens a new algorithm. The editor's current code stays among the recent runs. */
const begin = (example?: string) => () => location.assign(scenarioHash(newAlgorithmId(example)));

/** @param challenges the challenges of a Maelstrom node, whose starters serve as its examples */
export function ExamplesButton({ challenges }: { readonly challenges: readonly NodeChallenge[] | null }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const [opened, setOpened] = useState<Opened | null>(null);
  const open = async (button: HTMLElement): Promise<void> => {
    const { left, bottom } = button.getBoundingClientRect();
    const all = challenges ? [] : (await loadFamilies()).flatMap(({ scenarios }) => scenarios);
    setOpened({ at: { x: left, y: bottom + 4 }, scenarios: all.filter((each) => hasExample(exampleOf(each))) });
  };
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
  return (
    <>
      <button
        type="button"
        className="btn ghost"
        aria-haspopup="menu"
        aria-expanded={opened !== null}
        onClick={(event) => void open(event.currentTarget)}
      >
        {text('algorithm.examples')}
        <Icon name="down" size={14} />
      </button>
      {opened ? (
        <Menu
          title={text('algorithm.examples')}
          items={starters ?? items(opened.scenarios)}
          at={opened.at}
          close={() => setOpened(null)}
        />
      ) : null}
    </>
  );
}
