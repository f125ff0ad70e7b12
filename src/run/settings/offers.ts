import type { Scenario } from '../../../workers/core/model/scenario.ts';

/** The names of the protocols whose settings can be changed during a run, found without loading their modules. */
const protocols = new Set(
  Object.keys(import.meta.glob('/workers/protocols/**/controls.ts')).map((path) => path.split('/').at(-2)),
);

/** Whether a scenario runs a protocol with settings that can be changed while it runs. */
export function offersControls({ processes }: Pick<Scenario, 'processes'>): boolean {
  return processes.some(({ protocol }) => protocols.has(protocol));
}
