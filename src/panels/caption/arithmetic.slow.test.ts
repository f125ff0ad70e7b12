// Every equation and inequality that a caption prints is true, also with random settings and faults.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../../workers/core/kernel/kernel.ts';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import type { AddressedIntervention, Intervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { anyConfiguration } from '../../../workers/dev/testing/any-value.ts';
import { isSample, testedScenarios } from '../../../workers/dev/testing/scenarios.ts';
import { applySettings } from '../../../workers/io/scenarios/settings.ts';
import { InputError } from '../../../workers/io/text/input-error.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { pluralText, type TemplatePiece } from '../../../workers/core/model/presentation/template.ts';
import { slotText } from '../../base/i18n/names.ts';
import { hasText, loadProtocols, template } from '../../base/i18n/text.ts';
import { claimsOf } from './testing/arithmetic.ts';

const EVENTS = 1500;
const VARIANTS = Number(process.env['NETSPLIT_CAPTION_VARIANTS'] ?? (isSample ? 2 : 4));

await loadProtocols();

/** Names of nodes, links and variables may hold digits, which are no operands. */
const names = { node: () => 'node', link: () => 'link' };

function printed(pieces: readonly TemplatePiece[], args: NoteArgs): string {
  const textOf = (piece: TemplatePiece): string => {
    if (piece.kind === 'text') return piece.text;
    if (piece.kind === 'slot') return slotText(piece.slot, args, names);
    if (piece.kind === 'plural') return pluralText(piece, args);
    return piece.mark === 'v' || piece.mark === 'n' ? 'name ' : printed(piece.pieces, args);
  };
  return pieces.map(textOf).join('');
}

/** Adds the sentence and the arithmetic of each note to `lines`, with their keys. @returns the time of the last event */
function collect(scenario: Scenario, faults: readonly AddressedIntervention[], lines: Map<string, string>): number {
  const interventions = [...scenario.interventions, ...faults].toSorted((a, b) => a.at.time - b.at.time);
  const kernel = new Kernel({
    scenario,
    seed: scenario.seed,
    registry,
    interventions,
    folds: 'invariants',
    isUnwatched: false,
  });
  let time = 0;
  for (let count = 0; count < EVENTS; count++) {
    const event = kernel.step(scenario.horizon);
    if (!event) break;
    time = event.time;
    for (const note of event.effects.filter((effect) => effect.kind === 'note')) {
      for (const key of [`${note.key}.sentence`, `${note.key}.why`].filter(hasText)) {
        lines.set(printed(template(key, note.args), note.args), key);
      }
    }
  }
  return time;
}

/** A fault and its repair. */
function anyFault({ topology: { nodes, links } }: Scenario): fc.Arbitrary<readonly Intervention[]> {
  const crashes = nodes.map(({ id: node }): Intervention[] => [
    { kind: 'crash', node },
    { kind: 'restart', node },
  ]);
  const cuts = links.map(({ id: link }): Intervention[] => [
    { kind: 'cut', link },
    { kind: 'restore', link },
  ]);
  return fc.constantFrom(...crashes, ...cuts);
}

function anyFaults(scenario: Scenario, until: number): fc.Arbitrary<AddressedIntervention[]> {
  const percent = fc.noBias(fc.integer({ min: 0, max: 60 }));
  return fc.array(fc.tuple(anyFault(scenario), percent, percent), { maxLength: 3 }).map((faults) =>
    faults.flatMap(([steps, start, length], fault) =>
      steps.map((step, at) => {
        const order = 1000 + 2 * fault + at;
        const time = Math.floor((until * (start + at * length)) / 100);
        return { id: `fault${order}`, at: { time, done: 0, order }, do: step };
      }),
    ),
  );
}

/** The scenario with other settings and lossy links; unchanged where the settings do not go together. */
function anyVariant(scenario: Scenario): fc.Arbitrary<Scenario> {
  const nodes = scenario.topology.nodes.map(({ id }) => id);
  const entries = registry.filter(({ protocol }) => scenario.processes.some((spec) => spec.protocol === protocol.name));
  const configs = fc.record(
    Object.fromEntries(entries.map(({ protocol, settings }) => [protocol.name, anyConfiguration(settings, nodes)])),
  );
  return fc.tuple(configs, fc.constantFrom(0, 0.03, 0.2)).map(([config, loss]) => {
    const processes = scenario.processes.map((spec) => ({
      ...spec,
      config: { ...spec.config, ...config[spec.protocol] },
    }));
    const links = scenario.topology.links.map((link) => {
      const [there, back] = link.directions;
      return {
        ...link,
        directions: [
          { ...there, loss },
          { ...back, loss },
        ] as const,
      };
    });
    try {
      return applySettings({ ...scenario, processes, topology: { ...scenario.topology, links } }, {}, registry);
    } catch (error) {
      if (error instanceof InputError) return scenario;
      throw error;
    }
  });
}

test.each(testedScenarios)('the captions of $id calculate correctly', (scenario) => {
  const lines = new Map<string, string>();
  const until = collect(scenario, [], lines);
  const variants = fc.sample(fc.tuple(anyVariant(scenario), anyFaults(scenario, until)), {
    numRuns: VARIANTS,
    seed: 1,
  });
  for (const [variant, faults] of variants) collect(variant, faults, lines);

  const wrong = [...lines].filter(([line]) => claimsOf(line).some(({ isTrue }) => !isTrue));
  expect(lines.size).toBeGreaterThan(0);
  expect(Object.fromEntries(wrong.map(([line, key]) => [key, line]))).toEqual({});
});
