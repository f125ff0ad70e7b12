import type { Scenario } from '../../../core/model/scenario.ts';
import { broadcast } from './broadcast.ts';
import { causalOrder } from './causal-order.ts';
import { delivery } from './delivery.ts';
import { encodings } from './encodings.ts';
import { endToEnd } from './end-to-end.ts';
import { receipt } from './receipt.ts';
import { slowSubscriber } from './slow-subscriber.ts';
import { storm } from './storm.ts';
import { waitOrSend } from './wait-or-send.ts';

/** Messages between programs, without a socket below them. */
export const patternsScenarios: readonly Scenario[] = [
  receipt,
  endToEnd,
  waitOrSend,
  slowSubscriber,
  broadcast,
  storm,
  delivery,
  causalOrder,
  encodings,
];
