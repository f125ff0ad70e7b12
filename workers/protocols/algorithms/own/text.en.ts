import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** The default English captions and labels for an algorithm that has none of its own. */
export const texts = {
  'own.node': 'node',
  'own.label': '{text}',
  'own.panel.state': 'State',
  'own.note.sentence': '{en}',
  'own.step.sentence': '<n>{node}</n> takes a step of its algorithm.',
  'own.step.sentence_start': '<n>{node}</n> starts.',
  'own.step.sentence_start-sends': '<n>{node}</n> starts, and sends {sent} to {to}.',
  'own.step.sentence_receive': '<n>{node}</n> receives {input} from <n>{from}</n>.',
  'own.step.sentence_receive-sends': '<n>{node}</n> receives {input} from <n>{from}</n>, and sends {sent} to {to}.',
  'own.step.sentence_expire': 'The timer “{input}” of <n>{node}</n> expires.',
  'own.step.sentence_expire-sends': 'The timer “{input}” of <n>{node}</n> expires, and it sends {sent} to {to}.',
  'own.step.sentence_request': '<n>{node}</n> handles the request {input}.',
  'own.step.sentence_request-sends': '<n>{node}</n> handles the request {input}, and sends {sent} to {to}.',
  'own.step.sentence_link': '<n>{node}</n> notices that the link {input} has changed.',
  'own.step.sentence_link-sends': '<n>{node}</n> notices that the link {input} has changed, and sends {sent} to {to}.',
  'own.step.why': '<v>changes of state</v> <b>{changes}</b>',
  'role.own-leader': 'Leader',
  'role.own-candidate': 'Candidate',
  'role.own-active': 'Active',
  'role.own-done': 'Done',
  'metric.algorithmMessages': 'Messages sent',
  'metric.algorithmMessages.how': 'Those that a node sends to itself count too. ',
} as const satisfies Captions<'own'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
