// The sliders that the families list for their scenarios.
import { describe, expect, test } from 'vitest';
import { settingIn } from '../../../workers/analysis/lessons/settings.ts';
import { kernelOf } from '../../../workers/analysis/runs/run.ts';
import type { FamilySliders } from '../../../workers/core/model/presentation/slider.ts';
import { slidersSchema } from '../../../workers/io/scenarios/scenario-schema.ts';
import { applySettings } from '../../../workers/io/scenarios/settings.ts';
import { validated } from '../../../workers/io/text/validate.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { slidersOf } from '../../run/settings/sliders.ts';
import { readValue, writeValue } from './values.ts';

/** Enough for every process to have read its settings. */
const EVENTS = 100;

test('every list of sliders belongs to a scenario', () => {
  const files = import.meta.glob<FamilySliders>('/workers/protocols/*/sliders.ts', { eager: true, import: 'sliders' });
  const ids = Object.values(files).flatMap((family) => Object.keys(family));
  expect(ids.filter((id) => !builtinScenarios.some((scenario) => scenario.id === id))).toEqual([]);
});

describe.each(builtinScenarios.filter((scenario) => slidersOf(scenario).length > 0))('$id', (scenario) => {
  const sliders = slidersOf(scenario);

  test('has sliders that a file could have, each with a label', () => {
    const numbers = sliders.map(({ choices: _choices, ...rest }) => rest);
    expect(validated(slidersSchema, numbers, 'sliders').filter(({ label }) => !label?.en || !label.zh)).toEqual([]);
  });

  test.each(sliders)('$setting holds its default, and runs at both ends', (slider) => {
    const { setting, from, to } = slider;
    const before = settingIn({ scenario, registry }, setting).default;
    expect(readValue(slider, before)).toBeGreaterThanOrEqual(from);
    expect(readValue(slider, before)).toBeLessThanOrEqual(to);
    for (const end of [from, to]) {
      const moved = applySettings(scenario, { set: { [setting]: writeValue(slider, before, end) } }, registry);
      expect(readValue(slider, settingIn({ scenario: moved, registry }, setting).default)).toBe(end);
      const kernel = kernelOf({ scenario: moved, registry });
      while (kernel.world.event < EVENTS && kernel.step(moved.horizon)) continue;
      expect([kernel.halt ?? null, kernel.world.event > 0]).toEqual([null, true]);
    }
  });
});
