/** The methods that the scenario editors call, and those that make a branch from an edit. */
import type { BranchEdit, RunBranch, Simulator } from '../contract.ts';
import { isBySlider } from '../../core/contract/source-edits.ts';
import { InputError, unlessInvalid } from '../../io/text/input-error.ts';
import { checkIntervention, namesOf } from '../../io/scenarios/scenario.ts';
import { checkMemory } from '../../io/scenarios/size.ts';
import { Urgency } from '../jobs.ts';
import { isOfRealProcesses, protocolsOf } from '../../core/kernel/protocols.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { resultOf, type Service } from './service.ts';
import { changesInstances, isSystem } from '../../core/model/members.ts';

const loadDrawn = () => import('../../io/scenarios/drawn.ts');
const loadActions = () => import('../actions.ts');
const loadRerun = () => import('../../io/scenarios/rerun.ts');

/** Refuses an edit after which the scenario's text would have to be written anew, without its comments. */
async function checkText(before: Scenario, { source }: Scenario): Promise<void> {
  if (source?.text === undefined) return;
  const { keepsText } = await import('../../io/scenarios/short/describe.ts');
  if (!keepsText(source) && before.source && keepsText(before.source)) throw new InputError('short.not-in-place');
}

/** An intervention from the page is validated like one in a file. */
async function checkEdit(edit: BranchEdit, setup: Setup, registry: Registry): Promise<void> {
  const { scenario, interventions } = setup;
  if (protocolsOf(scenario, setup.registry).some(({ presenter }) => presenter.recorded)) {
    throw new InputError('capture.fixed');
  }
  if (isOfRealProcesses(scenario, setup.registry)) throw new InputError('node.recorded');
  if (edit.kind === 'draw') {
    const after = (await loadDrawn()).drawn(scenario, edit.do, registry);
    checkMemory(after, registry, after.horizon);
    await checkText(scenario, after);
  } else if (edit.kind !== 'remove') {
    checkIntervention(edit.do, namesOf(scenario, interventions, registry), 'do');
  }
}

/** Works out what an edit with `rerun` keeps. The faults of a half-built system wait until it runs again. */
async function withKept(edit: BranchEdit, before: Setup, registry: Registry): Promise<BranchEdit> {
  if (edit.kind !== 'draw' || edit.do.kind !== 'source' || !edit.do.rerun) return edit;
  const { rerun: _, renumbered, ...drawing } = edit.do;
  const after = (await loadDrawn()).drawn(before.scenario, drawing, registry);
  if (after.topology.nodes.length === 0) return { ...edit, do: drawing };
  return { ...edit, do: { ...drawing, kept: (await loadRerun()).rerun(before, after, registry, renumbered) } };
}

/** An action that adds or removes a system's instances gets their names and links, and its follow-ups. */
async function withInstances(edit: BranchEdit, setup: Setup): Promise<BranchEdit> {
  if (edit.kind !== 'add' || !changesInstances(edit.do, setup.scenario)) return edit;
  const { changeInstances } = await import('../../io/scenarios/instances.ts');
  return { ...edit, ...changeInstances(edit.do, { ...setup, at: edit.at }) };
}

export function editingMethods(service: Service) {
  const { jobs, tasks, runs } = service;

  /** The protocols needed after an edit: changing a scenario's settings, protocol or source text may need new ones. */
  async function registryAfter(edit: BranchEdit, { scenario, registry }: Setup): Promise<Registry> {
    if (edit.kind !== 'draw') return registry;
    if (edit.do.kind === 'settings') return registryFor(scenario, service.catalog);
    return ['run', 'source'].includes(edit.do.kind) ? registryFor({ ...edit.do, runs: {} }, service.catalog) : registry;
  }

  const setupOf = ({ run, branch }: RunBranch): Setup => runs.find(run, branch).branch.tape.setup;

  return {
    async selectTargets(place, time, actions) {
      const setup = setupOf(place);
      return (await loadActions()).selectTargets(setup, time, actions);
    },

    async shareActions(from, to, time, actions) {
      const setups = [setupOf(from), setupOf(to)] as const;
      return (await loadActions()).shareActions(...setups, time, actions);
    },

    async listSpared(a, b) {
      const setups = [setupOf(a), setupOf(b)] as const;
      const { listSpared } = await loadActions();
      return [...listSpared(...setups), ...listSpared(setups[1], setups[0])];
    },

    async planInstances(place, all, action, meansDesign) {
      const own = setupOf(place);
      const setups = all.map(setupOf);
      const { changesLive, planDesign } = await import('../../io/scenarios/plan-instances.ts');
      if (changesLive(action, meansDesign, own, setups)) return { action };
      const registry = await registryFor(own.scenario, service.catalog);
      const planned = await resultOf(async () => planDesign(action, { ...own, registry }));
      return planned.ok ? planned.value : { says: planned.problem };
    },

    async release({ run, branch }) {
      if (runs.tape(run, branch)) runs.find(run, branch).branch.release();
    },

    async settings({ run, branch }, names) {
      const setup = runs.tape(run, branch)?.setup;
      if (!setup) return [];
      const { settingIn } = await import('../../analysis/lessons/settings.ts');
      return names.flatMap((name) => unlessInvalid(() => settingIn(setup, name)) ?? []);
    },

    async offers() {
      const { offersOf } = await import('../../io/scenarios/offers.ts');
      return offersOf(await service.catalog.registry());
    },

    async shortForm(run, branch, positions) {
      const found = runs.find(run, branch);
      const { scenario, registry: own } = found.branch.tape.setup;
      const { shortFormOf } = await import('../../io/scenarios/short/describe.ts');
      // The page asks for a system's form as it opens, when loading all protocols would hold up the run.
      const registry = isSystem(scenario) ? own : await registryFor({ ...scenario, runs: {} }, service.catalog);
      return shortFormOf(scenario, registry, positions, found.run.lastSource(found.branch));
    },

    async readShort(text) {
      const { loadShort } = await import('../../io/scenarios/short/describe.ts');
      return resultOf(async () => (await loadShort(text, service.catalog)).scenario);
    },

    async restoreCut(source, beforeCut) {
      return (await import('../../io/scenarios/short/describe.ts')).restoreCut(source, beforeCut);
    },

    async nodeChallenges() {
      return (await import('../../io/maelstrom/starters/starters.ts')).nodeChallenges;
    },

    async expand(document) {
      const { expandShort } = await import('../../io/scenarios/short/describe.ts');
      return resultOf(
        async () => expandShort(document, await registryFor({ source: { document } }, service.catalog)).scenario,
      );
    },

    async simulate(run, manifests) {
      const { scenario } = runs.find(run, 0).run;
      const { fitModel } = await import('../files.ts');
      return resultOf(async () => fitModel(scenario, manifests, service.catalog));
    },

    async branch(run, parent, edit) {
      const found = runs.find(run, parent);
      const { setup } = found.branch.tape;
      const { interventions } = found.branch.info;
      if (edit.kind !== 'add' && edit.kind !== 'draw' && !interventions.some(({ id }) => id === edit.id)) {
        return { ok: false, problem: { key: 'branch.no-intervention', args: { id: edit.id } } };
      }
      const made = await resultOf(async () => {
        const registry = await registryAfter(edit, setup);
        const whole = await withInstances(edit, setup);
        await checkEdit(whole, setup, registry);
        const resolved = await withKept(whole, found.run.lastFinished(found.branch).tape.setup, registry);
        if (resolved.kind === 'draw') return found.run.draw(found.branch, resolved, registry);
        const track = tasks.stoppable('run');
        return jobs.finish(Urgency.picture, found.run.fork(found.branch, resolved, track));
      });
      if (made.ok && isBySlider(edit)) runs.computeWhenShown(found.run, made.value.branch);
      else if (made.ok) runs.computeAhead(found.run, made.value.branch);
      return made;
    },
  } satisfies Partial<Simulator>;
}
