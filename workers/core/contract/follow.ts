/** One request, message or entry, followed through a run. */
import type { AddressedIntervention, Intervention } from '../model/intervention.ts';
import type { PacketId } from '../model/packet.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import type { StageView } from '../model/presentation/stage-view.ts';
import type { MainRequest } from '../model/presentation/tracer.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { NodeId } from '../model/topology.ts';
import type { UnitsOutcome } from '../model/work/account.ts';
import type { KeySteps, StepText } from './key-steps.ts';

/** A unit's name, which holds in other branches too. `account` is an index into the run's accounts of work. */
export type UnitName = Pick<UnitsOutcome, 'key' | 'since'> & { readonly account: number };

/** `harmed` is a typical one of those that were late, or else of those that failed. A `lost` one had been confirmed. */
export type Example = 'slowest' | 'typical' | 'failed' | 'harmed' | 'overdue' | 'lost';

export type FollowQuery =
  /** Among the units that ended in a period, or were overdue at its end. A view takes another if there is none. */
  | { readonly example: Example; readonly from: Nanoseconds; readonly to: Nanoseconds; readonly isForView?: true }
  /** The unit that a packet carries after an event. */
  | { readonly packet: PacketId; readonly event: number }
  /** Of the requests of these interventions, the latest whose story the last action changes. */
  | { readonly sent: readonly string[] }
  /** If the user `hasActed` since choosing it: only if that action changes its story. */
  | { readonly unit: UnitName; readonly hasActed: boolean };

/** A part of a unit's delay. `where` is the name of a node, or `A → B`. */
export type DelaySpan = {
  readonly where: string;
  readonly kind: 'transmission' | 'propagation' | 'queue' | 'work' | 'timer' | 'retry' | 'wait';
  readonly duration: Nanoseconds;
  /** The timer that ends the span. */
  readonly timer?: { readonly node: NodeId | null; readonly process: string | null; readonly timer: string };
  /** The node at which the unit is tried again when that timer expires. */
  readonly retriedAt?: string;
};

export type Followed = KeySteps & {
  readonly unit: UnitName;
  /** The intervention that has sent it. */
  readonly sentBy?: AddressedIntervention;
  readonly outcome: UnitsOutcome['how'];
  readonly delay: Nanoseconds;
  readonly verdict: InEachLanguage;
  readonly reasons: readonly StepText[];
  /** The critical path. Its durations add up to `delay`. */
  readonly spans: readonly DelaySpan[];
  /** Whether the verdict is about that delay, and not about what has come after it. */
  readonly isTimed: boolean;
  readonly view: StageView | undefined;
};

export type OfferedRequest = Omit<MainRequest, 'request'> & {
  readonly action: Omit<Extract<Intervention, { kind: 'request' }>, 'request'> & Pick<MainRequest, 'request'>;
};

/** `canFollow`: the units that the live metrics count can be followed. `losses`: the checks that name one. */
export type RequestOffers = {
  readonly canFollow: boolean;
  readonly losses?: readonly string[];
  readonly requests: readonly OfferedRequest[];
};
