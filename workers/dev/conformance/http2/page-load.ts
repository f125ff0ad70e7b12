import type { Scenario } from '../../../core/model/scenario.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { eavesdropper } from '../../../protocols/messaging/scenarios/web/eavesdropper.ts';

/** The browser C loads a page from S over TLS, with these settings of each protocol. */
export function pageLoadWith(configs: { readonly [protocol: string]: JsonObject }): Scenario {
  const processes = eavesdropper.processes.map((process) => ({
    ...process,
    config: { ...process.config, ...configs[process.protocol] },
  }));
  return { ...eavesdropper, processes };
}
