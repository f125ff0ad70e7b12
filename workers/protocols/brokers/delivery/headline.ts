import type { Headline } from '../../../core/model/headline.ts';
import { fold } from './delivery.ts';
import type { Ledger } from './ledger.ts';

/** From the producer's program to the end of the consumer's work. A refused message is not delivered either. */
export const deliveryHeadline: Headline<Ledger> = {
  unit: 'messages',
  ...fold,
  read: ({ delays }, metric) => ({
    delays,
    lost: (metric('messagesLost') ?? 0) + (metric('messagesRefused') ?? 0),
    underWay: (metric('messagesUnderWay') ?? 0) + (metric('messagesStored') ?? 0),
  }),
};
