/** The endpoints of a part, with their figures and their steps; and the mix of endpoints that clients call. */
import { useState, type ReactNode } from 'react';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { isObject, type Json } from '../../../../workers/core/util/json.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Section } from '../../../base/ui/Section.tsx';
import { TypedField, type ParseResult } from '../../../base/ui/TypedField.tsx';
import { useMeasures } from '../../../run/state/measures.ts';
import {
  freeName,
  kindOf,
  listEnds,
  listPossibleEnds,
  partOfEnd,
  partsOf,
  replaceEndpoints,
  withSetting,
  withValue,
} from './document.ts';
import type { Editing } from './editing.ts';
import { EndpointFigures } from './EndpointFigures.tsx';
import { StepFields } from './StepFields.tsx';
import { balanceMix, listEndpoints, readMix, withWorkAsSteps } from './steps.ts';
import { shownValue } from './values.ts';
import { readBareNumber } from '../../../../workers/core/model/quantity.ts';

type Props = { readonly editing: Editing; readonly form: ShortForm; readonly part: string };
type Endpoints = ReadonlyMap<string, readonly Json[]>;

const renameKey = (endpoints: Endpoints, from: string, to: string): Endpoints =>
  new Map([...endpoints].map(([name, steps]) => [name === from ? to : name, steps]));

export function EndpointFields({ editing, form, part }: Props): ReactNode {
  const text = useText();
  const { document, kinds } = form;
  const groups = useMeasures(editing.session)?.work?.groups ?? [];
  const endpoints = listEndpoints(partsOf(document).get(part) ?? {});
  const [wanted, choose] = useState('');
  const [chosen] = endpoints.has(wanted) ? [wanted] : endpoints.keys();
  const work = shownValue(kindOf(document, part, kinds)!.settings['work']!, 'work', undefined);
  const change = (edit: (before: Endpoints) => Endpoints, renaming?: readonly string[]): void =>
    editing.change((before) =>
      replaceEndpoints(before, part, edit(listEndpoints(partsOf(before).get(part) ?? {})), kinds, renaming),
    );
  if (chosen === undefined) {
    const convert = (): void =>
      editing.change((before) =>
        withValue(before, ['parts', part], withWorkAsSteps(partsOf(before).get(part) ?? {}, work)),
      );
    return (
      <Section title={text('system.endpoints')}>
        <button type="button" className="act-b" onClick={convert}>
          {text('system.endpoints.begin')}
        </button>
      </Section>
    );
  }
  const add = (): void => {
    const named = renameKey(endpoints, '', 'main');
    const name = freeName('endpoint', (each) => named.has(each));
    change((before) => new Map([...renameKey(before, '', 'main'), [name, [{ work }]]]));
    choose(name);
  };
  const read = (typed: string): ParseResult<string> =>
    typed.trim() === '' || endpoints.has(typed.trim())
      ? { problem: text('system.name.taken', { name: typed }) }
      : { value: typed.trim() };
  const rename = (to: string): void => {
    change((before) => renameKey(before, chosen, to), [chosen, to]);
    choose(to);
  };
  return (
    <>
      <Section
        title={text('system.endpoints')}
        aside={<IconButton icon="plus" name={text('system.endpoints.add')} onClick={add} />}
      >
        {[...endpoints.keys()].filter(Boolean).map((name) => (
          <button
            key={name}
            type="button"
            className="endpoint"
            aria-pressed={name === chosen}
            onClick={() => choose(name)}
          >
            <EndpointFigures name={name} group={groups.find((group) => group.name === `${part}/${name}`)} />
          </button>
        ))}
        {chosen === '' ? null : (
          <div className="settingrow">
            <span>{text('system.setting.name')}</span>
            <TypedField key={chosen} name={text('system.endpoints.name')} shown={chosen} read={read} change={rename} />
            {endpoints.size > 1 ? (
              <IconButton
                icon="bin"
                name={text('system.remove', { name: chosen })}
                onClick={() => change((before) => new Map([...before].filter(([name]) => name !== chosen)))}
              />
            ) : null}
          </div>
        )}
      </Section>
      <Section title={chosen === '' ? text('system.steps') : text('system.steps.of', { name: chosen })}>
        <StepFields
          key={chosen}
          form={form}
          part={part}
          steps={endpoints.get(chosen)!}
          change={(edit) => change((before) => new Map(before).set(chosen, edit(before.get(chosen) ?? [])))}
        />
      </Section>
    </>
  );
}

/** The share of the clients' requests for each endpoint that they call. Changing one share scales the others. */
export function MixFields({ editing, form: { document, kinds }, part }: Props): ReactNode {
  const text = useText();
  const given = partsOf(document).get(part) ?? {};
  const ends = listEnds(given, 'calls');
  const possible = listPossibleEnds(document, part, 'calls', kinds).filter((end) =>
    ends.map(partOfEnd).includes(partOfEnd(end)),
  );
  const mix = isObject(given['calls']) ? readMix(given['calls']) : ends.length === 1 && new Map([[ends[0]!, 100]]);
  if (!mix || (possible.length < 2 && !isObject(given['calls']))) return null;
  const read = (typed: string): ParseResult<number> => {
    const value = readBareNumber(typed.replace(/[%％]\s*$/, ''));
    return value !== null && value >= 0 && value <= 100 ? { value } : { problem: text('system.mix.how') };
  };
  const set = (end: string, percent: number): void => {
    const all = new Map(possible.map((each) => [each, each === end ? percent : (mix.get(each) ?? 0)]));
    editing.change((before) => withSetting(before, part, 'calls', balanceMix(all, end)));
  };
  return (
    <Section title={text('system.mix')}>
      {possible.map((end) => (
        <label key={end} className="settingrow">
          <span>{end}</span>
          <TypedField
            name={text('system.mix.of', { name: end })}
            shown={`${mix.get(end) ?? 0}%`}
            read={read}
            change={(percent) => set(end, percent)}
          />
        </label>
      ))}
    </Section>
  );
}
