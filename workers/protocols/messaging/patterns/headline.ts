/** From the sender to the end of each receiver's work, with the time in the receiver's queue. */
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Headline } from '../../../core/model/headline.ts';
import { tableDifferences, tableGet } from '../../../core/util/table.ts';
import { configOf } from '../../shared/folds/access.ts';
import { longestSetting } from '../../shared/folds/headline.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { messageKey } from '../../shared/streams/message-id.ts';
import { patterns } from './protocol.ts';
import { patternsSettings } from './settings.ts';
import { tallied, type Tally } from './tally.ts';

const messageIn = (args: NoteArgs, origin: 'node' | 'origin'): string =>
  messageKey({ origin: String(args[origin]), topic: String(args['topic']), number: Number(args['number']) });

export const patternsHeadline: Headline<Tally> = {
  unit: 'messages',
  needs: longestSetting('patterns', patternsSettings, 'handling'),
  on: tallied.on,
  initial: tallied.initial,
  observe(work, { event, worldView }, before) {
    const after = tallied.step(before, event);
    /** Those who have not got a message will not get it, once none of its packets is left. */
    const loseRest = (key: string): void => {
      const open = tableGet(after.open, key);
      if (open?.packets === 0) work.lose(key, open.receivers - open.got.length);
    };
    for (const { key, args } of notesIn(event)) {
      if (key === 'patterns.handled') work.deliver(messageIn(args, 'origin'));
      else if (key === 'patterns.lost') loseRest(messageIn(args, 'origin'));
      else if (key === 'patterns.send' || key === 'patterns.reply') {
        work.send(messageIn(args, 'node'), Number(args['receivers']));
      }
    }
    tableDifferences(before.open, after.open, (key, _was, is) => {
      if (is && configOf(patterns, worldView, is.origin)?.delivery === 'at-most-once') loseRest(key);
    });
    return after;
  },
};
