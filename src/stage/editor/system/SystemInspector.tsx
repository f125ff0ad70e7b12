import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Declarations, KindOfPart, ShortForm } from '../../../../workers/service/contract.ts';
import { linkSettings } from '../../../../workers/core/model/parameter.ts';
import { defaultsOf } from '../../../../workers/core/model/setting.ts';
import { isNumeric } from '../../../../workers/core/model/units.ts';
import { objectIn, type Json, type JsonObject } from '../../../../workers/core/util/json.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Section } from '../../../base/ui/Section.tsx';
import { TypedField, type ParseResult } from '../../../base/ui/TypedField.tsx';
import { showsDetails } from '../../../run/state/details.ts';
import type { Session } from '../../../run/state/types.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import { ArrowFields } from './ArrowFields.tsx';
import {
  inRegions,
  isTaken,
  kindOf,
  listOf,
  partsOf,
  regionsOf,
  regionsOfPart,
  withLinkValue,
  without,
  withSetting,
  withValue,
} from './document.ts';
import { editingOf, type Editing } from './editing.ts';
import { listAdditions, listRemovals } from './menus.ts';
import { kindName } from './names.ts';
import { PartIcon } from './PartIcon.tsx';
import { PinContext } from './PinButton.tsx';
import { SettingFields } from './SettingFields.tsx';
import { EndpointFields, MixFields } from './EndpointFields.tsx';
import { hasEndsInSteps, listEndpoints } from './steps.ts';
import { CountFields, LogField, RateFields, WorkFields } from './StructuredFields.tsx';
import { isRange, shownValue } from './values.ts';
import { SECOND } from '../../../../workers/core/model/time.ts';
import './system.css';
import { PHONE, useMedia } from '../../../base/ui/useMedia.ts';
import { SelectionButtons } from '../../gestures/SelectionButtons.tsx';
import { findNameProblem, partsBoard } from './parts-board.ts';
import { withJoined } from './faults.ts';

const REPLACED_BY_STEPS = ['work', 'parallel', 'callShares'];

type Props = { readonly editing: Editing; readonly form: ShortForm };
type SelectionProps = Props & { readonly names: readonly string[] };

/** The settings of the selected parts; while none is selected, those of the whole system. */
export function SystemInspector({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const editing = editingOf(session);
  const form = useStore(editing.store, (state) => state.form);
  const selected = useStore(editing.store, (state) => state.selected);
  if (!form) return null;
  const names = selected.filter((name) => isTaken(form.document, name));
  const parts = names.filter((name) => partsOf(form.document).has(name));
  return (
    <div className="inspectorbody systemfields">
      {names.length > 0 ? <Header editing={editing} form={form} names={names} /> : null}
      {names.length > 1 ? (
        <div className="sec">
          <SelectionButtons board={partsBoard(editing)} />
        </div>
      ) : null}
      {form.problems.length > 0 ? (
        <ul className="sec fieldproblem" role="alert">
          {form.problems.map(({ key, args, from }) => (
            <li key={`${key} ${from}`}>{text(runtimeKey(key), args)}</li>
          ))}
        </ul>
      ) : null}
      {parts.length > 0 ? (
        <PartSections key={parts.join('/')} editing={editing} form={form} names={parts} />
      ) : (
        <SystemSections editing={editing} form={form} />
      )}
    </div>
  );
}

/** A phone has no inspector beside the stage, so the settings go below it. */
export function PhoneFields({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  return useMedia(PHONE) ? (
    <section className="phonefields" aria-label={text('system.settings')}>
      <SystemInspector session={session} />
    </section>
  ) : null;
}

function Header({ editing, form: { document, kinds }, names }: SelectionProps): ReactNode {
  const text = useText();
  const [name = ''] = names;
  const kind = kindOf(document, name, kinds)?.name ?? 'region';
  const read = (typed: string): ParseResult<string> => {
    const problem = findNameProblem(document, typed.trim());
    return problem ? { problem } : { value: typed.trim() };
  };
  const rename = (to: string): void => editing.rename(name, to);
  return (
    <div className="sec ihead">
      {names.length === 1 ? <PartIcon icon={kindOf(document, name, kinds)?.icon} /> : null}
      <div className="iname">
        {names.length === 1 ? (
          <TypedField key={name} name={text('system.setting.name')} shown={name} read={read} change={rename} />
        ) : (
          <h2>{text('selection.count', { count: names.length })}</h2>
        )}
        <p>{names.length === 1 ? kindName(kind) : names.join(', ')}</p>
      </div>
      <IconButton
        icon="bin"
        name={text('system.remove', { name: names.join(', ') })}
        shortcut="Del"
        onClick={() => editing.change((before, now) => without(before, names, now))}
      />
      <IconButton icon="close" name={text('kit.close')} shortcut="Esc" onClick={() => editing.select([])} />
    </div>
  );
}

function isMixed({ document, kinds }: ShortForm, names: readonly string[], key: string): boolean {
  const shown = names.map((name) => {
    const [{ settings }, given = {}] = [kindOf(document, name, kinds)!, partsOf(document).get(name)];
    return shownValue(settings[key]!, key, given[key] ?? defaultsOf(settings, given)[key]);
  });
  return new Set(shown).size > 1;
}

/** Several parts show the settings that all of them have, blank where they differ. A change goes to all. */
function PartSections({ editing, form, names }: SelectionProps): ReactNode {
  const text = useText();
  const { document, kinds } = form;
  const [first = ''] = names;
  const [kind, ...others] = names.map((name) => kindOf(document, name, kinds));
  const values = partsOf(document).get(first) ?? {};
  const hasSteps = names.some((name) => listEndpoints(partsOf(document).get(name) ?? {}).size > 0);
  const shared = Object.entries(kind?.settings ?? {}).filter(
    ([key]) => others.every((each) => each?.settings[key]) && !(hasSteps && REPLACED_BY_STEPS.includes(key)),
  );
  const defaults = defaultsOf(kind?.settings ?? {}, values);
  const mixed = shared.map(([key]) => key).filter((key) => isMixed(form, names, key));
  // A switch or a list of items cannot be blank.
  const listed = shared.filter(([key, shape]) => !mixed.includes(key) || (isRange(shape) && shape.type !== 'boolean'));
  const settings = Object.fromEntries(listed.map(([key, shape]) => [key, { ...shape, default: defaults[key]! }]));
  const change = (key: string, value: Json | undefined): void =>
    editing.change((before) => names.reduce((changed, name) => withSetting(changed, name, key, value), before));
  const field = (key: string) => ({
    shape: kind!.settings[key]!,
    value: values[key],
    change: (value?: Json) => change(key, value),
  });
  const numbers = listed.flatMap(([key, shape]) => (isRange(shape) && isNumeric(shape) && !shape.list ? key : []));
  const autoscaling = others.every((each) => each?.autoscaling) ? kind?.autoscaling : undefined;
  const replaced = kind && {
    work: <WorkFields {...field('work')} />,
    rate: <RateFields {...field('rate')} />,
    trace: <LogField {...field('trace')} />,
    ...(autoscaling && { count: <CountFields {...field('count')} autoscaling={autoscaling} /> }),
  };
  return (
    <>
      {listed.length > 0 ? (
        <Section
          title={text('system.settings')}
          aside={text(`system.settings.${mixed.length > 0 ? 'mixed' : 'initial'}`)}
        >
          <PinContext value={names.length === 1 ? { editing, part: first, keys: numbers } : null}>
            <SettingFields replaced={replaced} mixed={mixed} settings={settings} values={values} change={change} />
          </PinContext>
        </Section>
      ) : null}
      {names.length === 1 && kind ? <CallSections editing={editing} form={form} part={first} kind={kind} /> : null}
      <Regions editing={editing} form={form} names={names} />
      <Instances editing={editing} form={form} names={names} />
    </>
  );
}

/** A part's outgoing calls and published messages: as arrows, as a mix, or as steps. */
function CallSections({ kind, ...ofPart }: Props & { readonly part: string; readonly kind: KindOfPart }): ReactNode {
  const values = partsOf(ofPart.form.document).get(ofPart.part) ?? {};
  const arrows = Object.keys(kind.arrows).filter((arrow) => !hasEndsInSteps(values, arrow));
  return (
    <>
      {kind.settings['rate'] ? <MixFields {...ofPart} /> : null}
      {arrows.map((arrow) => (
        <ArrowFields key={arrow} {...ofPart} kind={arrow} />
      ))}
      {kind.callOptions ? <EndpointFields {...ofPart} /> : null}
    </>
  );
}

function Regions({ editing, form: { document }, names }: SelectionProps): ReactNode {
  const text = useText();
  const regions = regionsOf(document);
  const toggle = (region: string, isIn: boolean): void =>
    editing.change((before, form) =>
      names.reduce((changed, name) => {
        const own = regionsOfPart(changed, name);
        const wanted = regions.filter((each) => (each === region ? isIn : own.includes(each)));
        return inRegions(changed, name, wanted, form);
      }, before),
    );
  if (regions.length === 0) return null;
  return (
    <Section title={text('system.regions')} aside={text('system.regions.spread')}>
      {regions.map((region) => {
        const isIn = names.every((name) => regionsOfPart(document, name).includes(region));
        return (
          <label key={region} className="settingrow">
            <span>{region}</span>
            <input type="checkbox" className="switch" checked={isIn} onChange={() => toggle(region, !isIn)} />
          </label>
        );
      })}
    </Section>
  );
}

/** Each instance is a node, which has an inspector of its own. */
function Instances({ editing, form, names }: SelectionProps): ReactNode {
  const text = useText();
  const { session } = editing;
  const frame = useFrame(session);
  const ids = withJoined(session, form, frame).instances.flatMap(({ id, part }) => (names.includes(part) ? [id] : []));
  const nodes = frame?.nodes.filter(({ spec }) => ids.includes(spec.id)) ?? [];
  // A rolling restart is many interventions, so it is added to the scenario's events, at the next whole second.
  const addEvent = (what: JsonObject): void => {
    const event = { at: `${Math.floor(session.player.playhead.time / SECOND) + 1}s`, ...what };
    editing.change((before) => ({ ...before, events: [...listOf(before['events']), event] }));
  };
  if (nodes.length === 0) return null;
  const additions = names.length === 1 ? listAdditions(editing, names[0]!) : [];
  const removals = names.flatMap((name) => listRemovals(editing, name));
  return (
    <Section title={text('system.instances')}>
      {nodes.map(({ spec: { id, name }, up }) => (
        <div key={id} className="settingrow">
          <button type="button" className="inlineb" onClick={() => session.select({ kind: 'node', id })}>
            {name ?? id}
          </button>
          {removals
            .filter((each) => each.id === `remove ${id}`)
            .map((removal) => (
              <IconButton key={id} icon="minus" className="handtext" name={removal.name} onClick={removal.onSelect} />
            ))}
          <IconButton
            icon={up ? 'crash' : 'restart'}
            className="handtext"
            name={text(up ? 'system.crash' : 'system.restart', { name: id })}
            onClick={() => void session.act({ kind: up ? 'crash' : 'restart', node: id })}
          />
        </div>
      ))}
      <div className="acts">
        {additions.map(({ id, name, onSelect }) => (
          <button key={id} type="button" className="act-b" onClick={onSelect}>
            {name}
          </button>
        ))}
        {nodes.length > 1 ? (
          <>
            {names.every((name) => kindOf(form.document, name, form.kinds)?.autoscaling) ? (
              <button type="button" className="act-b" onClick={() => addEvent({ 'rolling-update': names })}>
                {text('system.rolling-update')}
              </button>
            ) : null}
            <button type="button" className="act-b" onClick={() => addEvent({ 'rolling-restart': names, drain: '2s' })}>
              {text('system.rolling-restart')}
            </button>
            <button type="button" className="act-b" onClick={() => addEvent({ 'rolling-restart': names })}>
              {text('system.rolling-restart.abrupt')}
            </button>
          </>
        ) : null}
      </div>
    </Section>
  );
}

const { latency, jitter, loss, bandwidth } = linkSettings;
const linkFields: Declarations = { latency, jitter, loss, bandwidth };

type LinkProps = {
  readonly editing: Editing;
  readonly title: string;
  readonly path: readonly string[];
  readonly values: JsonObject;
};

function LinkSection({ editing, title, path, values }: LinkProps): ReactNode {
  const text = useText();
  // All but the latency are folded unless one has a value. Decided once, since a field that moves loses the focus.
  const keys = Object.keys(linkFields);
  const [shown] = useState(keys.slice(1).some((key) => key in values) ? keys.length : 1);
  return (
    <Section title={title} aside={text('system.links.one-way')}>
      <SettingFields
        settings={linkFields}
        values={values}
        whose={title}
        shown={shown}
        change={(key, value) => editing.change((before) => withLinkValue(before, [...path, key], value))}
      />
    </Section>
  );
}

function SystemSections({ editing, form: { document } }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const scenario = useStore(editing.session.store, (state) => state.info.scenario);
  const hasSeed = useStore(editing.session.store, showsDetails);
  const general: Declarations = {
    title: { type: 'text', default: '' },
    until: { type: 'duration', default: scenario.horizon, minimum: 1 },
    ...(hasSeed && { seed: { type: 'integer', default: scenario.seed, minimum: 0 } }),
  };
  const links = objectIn(document['links']);
  const ofLinks = (title: string, path: readonly string[], values: JsonObject): ReactNode => (
    <LinkSection editing={editing} title={title} path={path} values={values} />
  );
  const hasRegions = regionsOf(document).length > 0 || 'within' in links;
  return (
    <>
      <Section title={text('system.whole')}>
        <SettingFields
          settings={general}
          values={{ ...document, title: scenario.text[language].title }}
          change={(key, value) => editing.change((before) => withValue(before, [key], value))}
        />
      </Section>
      {hasRegions ? (
        <>
          {ofLinks(text('system.links.within'), ['within'], { ...links, ...objectIn(links['within']) })}
          {ofLinks(text('system.links.between'), ['between'], { ...links, ...objectIn(links['between']) })}
        </>
      ) : (
        ofLinks(text('system.links'), [], links)
      )}
      <p className="sec muted howto">{text('system.how')}</p>
    </>
  );
}
