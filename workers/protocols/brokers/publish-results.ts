/** What a broker's client tells an application that waits for its publishes. */
import type { ConfigOf } from '../../core/model/setting.ts';
import type { BrokerCall, PublishReport } from '../shared/layers/application.ts';
import type { applicationSettings } from './workload.ts';

type Client = {
  readonly config: ConfigOf<typeof applicationSettings>;
  tell(layer: string, notice: PublishReport): void;
};

export function reportNumber(self: Client, call: BrokerCall, number: number): void {
  if (call.kind !== 'publish' || call.ref === undefined) return;
  self.tell(self.config.application, { kind: 'numbered', ref: call.ref, number });
}

/** A message that nobody will confirm has succeeded once it is sent. */
export function reportResult(self: Client, number: number, ok: boolean): void {
  if (self.config.reportsPublishes) self.tell(self.config.application, { kind: 'published', number, ok });
}
