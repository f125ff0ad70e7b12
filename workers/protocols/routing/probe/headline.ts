import type { NoteArgs } from '../../../core/model/event.ts';
import type { Observed } from '../../../core/model/headline.ts';
import { originalPacketId } from '../../../core/model/packet.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { timedByNotes } from '../../shared/folds/headline.ts';

function arrive(work: AccountDraft, _args: NoteArgs, { event: { input } }: Observed): void {
  if (input.kind !== 'receive') return;
  work.deliver(input.packet);
  work.deliver(originalPacketId(input.packet));
}

/**
 * The probes alone, without the routers' packets. A probe is known by its packet, because a sender that restarts repeats
 * its numbers. A dropped probe has arrived after all if a copy of it does.
 */
export const probeHeadline = timedByNotes({
  unit: 'probes',
  notes: {
    'probe.sent'(work, _args, { event }) {
      for (const effect of event.effects) if (effect.kind === 'send') work.send(effect.packet);
    },
    'probe.received': arrive,
    'probe.gap': arrive,
    'probe.late': arrive,
    'probe.duplicate': arrive,
  },
  on: ['drop'],
  observe(work, { dropped }) {
    if (dropped) work.lose(dropped.id);
  },
});
