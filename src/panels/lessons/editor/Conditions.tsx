import type { ReactNode } from 'react';
import { CONDITIONS_MAX, type Bounds, type Fact } from '../../../../workers/core/model/presentation/lesson.ts';
import type { IdsUnder } from '../../../base/i18n/keys.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Adder, NumberField, Select, type Option } from './fields.tsx';
import type { Vocabulary } from './vocabulary.ts';

type Offer = IdsUnder<'lesson.editor.offer.'>;

/** The conditions that can be added for a run, with their default values. Those without a subject are omitted. */
function offersIn({ nodes, links, roles, notes, metrics, checks }: Vocabulary): { id: Offer; fact: Fact }[] {
  const [node, link, role, note, name] = [nodes, links, roles, notes, metrics].map((options) => options[0]?.[0]);
  const offers: readonly (readonly [Offer, Fact | '' | false | undefined])[] = [
    ['node', node && { kind: 'node', node, up: false }],
    ['link', link && { kind: 'link', link, cut: true }],
    ['role', role && node && { kind: 'role', role, node }],
    ['roles', role && { kind: 'roles', role, from: 1 }],
    ['happens', note && { kind: 'notes', note, from: 1 }],
    ['never', note && { kind: 'notes', note, to: 0 }],
    ['metric', name && { kind: 'metric', name, to: 200 }],
    ['check', checks.length > 0 && { kind: 'check', violated: false }],
  ];
  return offers.flatMap(([id, fact]) => (fact ? [{ id, fact }] : []));
}

type Props = {
  readonly facts: readonly Fact[];
  readonly vocabulary: Vocabulary;
  readonly change: (facts: readonly Fact[]) => void;
};

/** Conditions that must all hold: a task's goal, or the criterion for a correct choice. */
export function Conditions({ facts, vocabulary, change }: Props): ReactNode {
  const text = useText();
  const offers = offersIn(vocabulary);
  return (
    <>
      {facts.map((fact, index) => (
        <div key={index} className="editrow condition">
          <div className="editrow grow">
            <FactFields fact={fact} vocabulary={vocabulary} change={(now) => change(facts.with(index, now))} />
          </div>
          <IconButton
            icon="close"
            name={text('lesson.editor.condition.remove')}
            onClick={() => change(facts.toSpliced(index, 1))}
          />
        </div>
      ))}
      {facts.length < CONDITIONS_MAX ? (
        <Adder
          label={text('lesson.editor.condition.add')}
          options={offers.map(({ id }) => [id, text(`lesson.editor.offer.${id}`)])}
          add={(id) => change([...facts, offers.find((offer) => offer.id === id)!.fact])}
        />
      ) : null}
    </>
  );
}

type FactProps<Kind> = { readonly fact: Kind; readonly change: (fact: Kind) => void };

function FactFields({ fact, vocabulary, change }: FactProps<Fact> & Pick<Props, 'vocabulary'>): ReactNode {
  const text = useText();
  const pick = (
    what: Exclude<keyof Vocabulary, 'settings' | 'checks'>,
    value: string,
    changed: (value: string) => Fact,
  ) => (
    <Select
      label={text(`lesson.editor.${what}`)}
      value={value}
      options={vocabulary[what]}
      change={(now) => change(changed(now))}
    />
  );
  const either = (what: 'up' | 'cut' | 'violated', value: boolean, changed: (value: boolean) => Fact) => {
    const options = (['true', 'false'] as const).map((each): Option => [each, text(`lesson.editor.${what}.${each}`)]);
    return (
      <Select
        label={text('lesson.editor.state')}
        value={String(value)}
        options={options}
        change={(now) => change(changed(now === 'true'))}
      />
    );
  };
  switch (fact.kind) {
    case 'node':
      return (
        <>
          {pick('nodes', fact.node, (node) => ({ ...fact, node }))}
          {either('up', fact.up, (up) => ({ ...fact, up }))}
        </>
      );
    case 'link':
      return (
        <>
          {pick('links', fact.link, (link) => ({ ...fact, link }))}
          {either('cut', fact.cut, (cut) => ({ ...fact, cut }))}
        </>
      );
    case 'role':
      return (
        <>
          {pick('nodes', fact.node ?? '', (node) => ({ ...fact, node }))}
          {pick('roles', fact.role, (role) => ({ ...fact, role }))}
        </>
      );
    case 'roles':
      return (
        <>
          {pick('roles', fact.role, (role) => ({ ...fact, role }))}
          <BoundsFields fact={fact} change={change} />
        </>
      );
    case 'notes':
      return (
        <>
          {pick('notes', fact.note, (note) => ({ ...fact, note }))}
          <BoundsFields fact={fact} change={change} />
        </>
      );
    case 'metric':
      return (
        <>
          {pick('metrics', fact.name, (name) => ({ ...fact, name }))}
          <BoundsFields fact={fact} change={change} />
        </>
      );
    case 'check':
      return (
        <>
          <CheckField fact={fact} vocabulary={vocabulary} change={change} />
          {either('violated', fact.violated, (violated) => ({ ...fact, violated }))}
        </>
      );
    case 'number':
    case 'underway':
      return <code>{JSON.stringify(fact)}</code>;
  }
}

type CheckFact = Extract<Fact, { kind: 'check' }>;

function CheckField({ fact, vocabulary, change }: FactProps<CheckFact> & Pick<Props, 'vocabulary'>): ReactNode {
  const text = useText();
  const { invariant = '', ...unnamed } = fact;
  return (
    <Select
      label={text('lesson.editor.checks')}
      value={invariant}
      options={[
        ['', text(fact.violated ? 'lesson.editor.checks.any' : 'lesson.editor.checks.all')],
        ...vocabulary.checks,
      ]}
      change={(name) => change(name === '' ? unnamed : { ...unnamed, invariant: name })}
    />
  );
}

function BoundsFields<Kind extends Fact & Bounds>({ fact, change }: FactProps<Kind>): ReactNode {
  const text = useText();
  const bound = (end: keyof Bounds, value: number | undefined): void => {
    const changed: Kind & { from?: number; to?: number } = { ...fact, [end]: value };
    if (value === undefined) delete changed[end];
    change(changed);
  };
  return (
    <span className="editrow">
      {(['from', 'to'] as const).map((end) => (
        <NumberField
          key={end}
          label={text(`lesson.editor.${end}`)}
          value={fact[end]}
          change={(value) => bound(end, value)}
        />
      ))}
    </span>
  );
}
