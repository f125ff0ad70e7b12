import { useEffect, useId, useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Slider } from '../../../workers/core/model/presentation/slider.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { slidersOf } from '../../run/settings/sliders.ts';
import { isEditingLesson, isPlayingLesson } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { lessonController } from '../lessons/controller.ts';
import { fullLabelOf } from '../settings/labels.ts';
import { useDrag } from './useDrag.ts';
import { useSettings } from './useSettings.ts';
import { formatValue, listStops, readValue } from './values.ts';
import './sliders.css';

/** A scenario's sliders in one row, which takes its size from the font. Nothing if the scenario has none. */
export function Sliders({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const sliders = useStore(session.store, ({ info }) => slidersOf(info.scenario));
  const isHidden = useStore(session.store, (state) => state.info.fixed === true || isEditingLesson(state));
  const settings = useSettings(
    session,
    sliders.map(({ setting }) => setting),
  );
  const isFree = useLessonRule(session);
  const row = useSteadyPicture(session);
  const fields = sliders.flatMap((slider, at) => {
    const parameter = settings.find(({ name }) => name === slider.setting);
    const value = parameter ? readValue(slider, parameter.default) : null;
    if (!parameter || value === null) return [];
    const props = { session, slider, parameter, value, hue: slider.hue ?? at + 1, isLocked: !isFree(slider.setting) };
    const Field = slider.choices ? SwitchField : SliderField;
    return <Field key={`${slider.setting} ${slider.item}`} {...props} />;
  });
  if (isHidden || fields.length === 0) return null;
  return (
    <fieldset ref={row} className="sliders" aria-label={text('sliders.title')}>
      {fields}
    </fieldset>
  );
}

/** While a slider is held, the picture above keeps its height, whatever happens to the texts below. */
function useSteadyPicture({ store }: Session) {
  const row = useRef<HTMLFieldSetElement>(null);
  useEffect(
    () =>
      store.subscribe(({ isSliding }, before) => {
        const picture = row.current?.previousElementSibling;
        if (isSliding === before.isSliding || !(picture instanceof HTMLElement)) return;
        picture.style.flex = isSliding ? `0 0 ${getComputedStyle(picture).height}` : '';
      }),
    [store],
  );
  return row;
}

/** Whether a setting may be moved: in a task only if the task allows it. */
function useLessonRule(session: Session): (setting: string) => boolean {
  const progress = useStore(session.store, (state) => (isPlayingLesson(state) ? state.lesson!.progress : null));
  const loaded = useStore(lessonController(session).store, (state) => state.loaded);
  if (!progress) return () => true;
  const step = loaded?.lesson.steps[progress.step];
  if (!step) return () => false;
  return (setting) => !step.task || (step.task.allow ?? []).some((each) => 'name' in each && each.name === setting);
}

type FieldProps = {
  readonly session: Session;
  readonly slider: Slider;
  readonly parameter: Parameter;
  readonly value: number;
  readonly hue: number;
  readonly isLocked: boolean;
};

function SwitchField({ session, slider, parameter, value, isLocked }: FieldProps): ReactNode {
  const language = useLanguage();
  const id = useId();
  const { held, move } = useDrag(session, slider, parameter);
  return (
    <div className="slider">
      <span id={id}>{slider.label?.[language]}</span>
      <fieldset className="sliderchoices" aria-labelledby={id}>
        {slider.choices?.map(({ label }, at) => (
          <button
            key={at}
            type="button"
            aria-pressed={at === (held ?? value)}
            disabled={isLocked}
            onClick={() => move(at)}
          >
            {label[language]}
          </button>
        ))}
      </fieldset>
    </div>
  );
}

function SliderField({ session, slider, parameter, value, hue, isLocked }: FieldProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const id = useId();
  const { held, move, handlers } = useDrag(session, slider, parameter);
  // A value between two stops becomes one, so that the slider can return to it.
  const [own, setOwn] = useState([value]);
  const stops = listStops(slider, parameter, own);
  if (!stops.includes(value)) setOwn([...own, value]);
  const shown = held ?? value;
  const at = stops.indexOf(shown);
  const format = (each: number): string => formatValue(slider, parameter, each, language);
  const style = {
    '--hue': `var(--slider-${hue})`,
    '--hue-text': `var(--slider-${hue}-text)`,
    '--share': at / (stops.length - 1),
  } as CSSProperties;
  const longest = stops.map(format).reduce((a, b) => (b.length > a.length ? b : a));
  return (
    <div className="slider" style={style} title={isLocked ? text('sliders.locked') : undefined}>
      <label htmlFor={id}>
        {slider.label?.[language] ?? fullLabelOf(session.store.getState().info.scenario, parameter)}
      </label>
      <input
        id={id}
        type="range"
        min={0}
        max={stops.length - 1}
        value={at}
        aria-valuetext={format(shown)}
        disabled={isLocked}
        onChange={({ currentTarget }) => move(stops[currentTarget.valueAsNumber]!)}
        {...handlers}
      />
      <b aria-hidden="true" data-longest={longest}>
        {format(shown)}
      </b>
    </div>
  );
}
