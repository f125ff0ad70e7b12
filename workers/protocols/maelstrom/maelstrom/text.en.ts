import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

import { texts as findings } from '../workloads/text.en.ts';

export const texts = {
  ...findings,
  'maelstrom.message.error.refused': 'error',
  'maelstrom.node.program': 'node',
  'maelstrom.node.clients': 'clients of the test',
  'maelstrom.node.service': 'service',
  'role.maelstrom-paused': 'Paused',
  'role.maelstrom-failed': 'Failed',
  'ask.maelstrom-pause': 'Pause the process',
  'ask.maelstrom-resume': 'Resume the process',

  'maelstrom.step.sentence': '<n>{node}</n> takes a step of its program.',
  'maelstrom.step.sentence_start': '<n>{node}</n> starts.',
  'maelstrom.step.sentence_start-sends': '<n>{node}</n> starts, and sends <b>{sent}</b> to {to}.',
  'maelstrom.step.sentence_receive': '<n>{node}</n> receives <b>{input}</b> from {from}.',
  'maelstrom.step.sentence_receive-sends':
    '<n>{node}</n> receives <b>{input}</b> from {from}, and sends <b>{sent}</b> to {to}.',
  'maelstrom.step.sentence_expire': 'A timer of <n>{node}</n> expires.',
  'maelstrom.step.sentence_expire-sends': 'A timer of <n>{node}</n> expires, and it sends <b>{sent}</b> to {to}.',
  'maelstrom.step.sentence_write': '<n>{node}</n> writes to its log.',
  'maelstrom.step.sentence_write-sends': '<n>{node}</n> sends <b>{sent}</b> to {to}.',
  'maelstrom.service.sentence': 'The service <n>{node}</n> receives <b>{input}</b> from <n>{from}</n>.',
  'maelstrom.service.sentence_answer': '<n>{node}</n> answers <b>{input}</b> of <n>{from}</n> with <b>{answer}</b>.',
  'maelstrom.service.sentence_unknown':
    '<n>{node}</n> does not know <b>{input}</b>, and gives <n>{from}</n> no answer.',
  'maelstrom.waits.sentence': '<n>{node}</n> is paused, so <b>{input}</b> from {from} waits.',
  'maelstrom.pause.sentence': '<n>{node}</n> is paused: its messages and timers wait.',
  'maelstrom.resume.sentence': '<n>{node}</n> runs again. Messages that have waited: <b>{messages}</b>.',

  'maelstrom.failed.sentence': '<n>{node}</n> cannot go on, because of {what}.',
  'maelstrom.failed.sentence_exit': '<n>{node}</n> has exited with status {what}; a node must run until the test ends.',
  'maelstrom.failed.sentence_exception': '<n>{node}</n> has ended with an error that nothing caught: {what}',
  'maelstrom.failed.sentence_missing':
    '<n>{node}</n> uses {what}, which the sandbox lacks; --real runs the program as a process.',
  'maelstrom.failed.sentence_flood': '<n>{node}</n> has printed more than {what} for one input, and was stopped.',
  'maelstrom.failed.sentence_never-rests':
    '<n>{node}</n> never waits for its next input, and was stopped; --real runs the program as a process.',
  'maelstrom.failed.sentence_memory': '<n>{node}</n> needs more than {what} of memory, and was stopped.',
  'maelstrom.failed.sentence_not-deterministic':
    '<n>{node}</n> is not deterministic: given the same inputs again, it printed something else at {what} s.',
  'maelstrom.failed.sentence_no-json':
    '<n>{node}</n> has printed a line that is no JSON; a log belongs on stderr: “{what}”',
  'maelstrom.failed.sentence_no-message':
    '<n>{node}</n> has printed JSON that is no message of src, dest and body alone: {what}',
  'maelstrom.failed.sentence_unknown-node': '<n>{node}</n> has sent a message that names the unknown node “{what}”.',
  'maelstrom.failed.sentence_no-service':
    '<n>{node}</n> uses the service {what}, which its code does not name; the option services adds it.',

  'maelstrom.invoke.sentence': 'The client {client} sends <b>{request}</b> to <n>{node}</n>.',
  'maelstrom.complete.sentence': 'The request <b>{request}</b> of {client} has ended.',
  'maelstrom.complete.sentence_answer': '<n>{node}</n> has answered <b>{request}</b> of {client} with <b>{answer}</b>.',
  'maelstrom.complete.sentence_timeout':
    '<n>{node}</n> has not answered <b>{request}</b> in time, and {client} gives up.',
  'maelstrom.ignored.sentence': 'The client {client} ignores <b>{answer}</b> from <n>{node}</n>.',
  'maelstrom.ignored.sentence_late':
    '{client} ignores <b>{answer}</b> from <n>{node}</n>: no open request has that msg_id.',
  'maelstrom.ignored.sentence_unaddressed':
    '{client} ignores <b>{answer}</b> from <n>{node}</n>: it lacks in_reply_to.',
  'maelstrom.not-ready.sentence': '<n>{node}</n> is not ready, so the test does not begin.',
  'maelstrom.not-ready.sentence_answer':
    '<n>{node}</n> has answered {type} with {answer}; the test begins only after a plain {type}_ok.',
  'maelstrom.not-ready.sentence_timeout':
    '<n>{node}</n> has not answered {type} within {seconds} s; expected is {type}_ok with in_reply_to.',
  'maelstrom.recovery.sentence': 'The operations are over. The nodes get <b>{seconds}</b> s before the final reads.',
  'maelstrom.end.sentence': 'The test of <b>{workload}</b> is over, and its history is judged.',
  'maelstrom.end.why': 'the verdict stands under “Checks”',

  'maelstrom.timer.node.next': 'a timer of {node} expires',
  'maelstrom.timer.operation.next': 'a client begins an operation',
  'maelstrom.timer.limit.next': 'the time limit is reached',
  'maelstrom.timer.limit.sentence':
    'The time limit is reached: no operation begins any more, and the open ones are awaited.',
  'maelstrom.timer.recovery.sentence': 'The time for recovery is over, and the final reads begin.',
  'maelstrom.timer.recovery.next': 'the final reads begin',
  'maelstrom.timer.timeout.next': 'a client gives up',
  'maelstrom.timer.final.next': 'a client makes its final read',

  'maelstrom.variable': '{name}',
  'maelstrom.panel.variables': 'Variables',
  'maelstrom.panel.log': 'Log (stderr)',
  'maelstrom.panel.open': 'Open requests',
  'maelstrom.column.line': 'newest line first',
  'maelstrom.column.client': 'client',
  'maelstrom.column.node': 'node',
  'maelstrom.column.request': 'request',
  'maelstrom.phase.init': 'starting the nodes',
  'word.topology-neighbours': 'neighbours in the topology',
  'maelstrom.phase.setup': 'setting up',
  'maelstrom.phase.main': 'running',
  'maelstrom.phase.ending': 'awaiting the last answers',
  'maelstrom.phase.recovery': 'waiting for recovery',
  'maelstrom.phase.final': 'final reads',
  'maelstrom.phase.over': 'over',

  'invariant.maelstrom.nodes-run': 'Every node starts and keeps running',
  'invariant.maelstrom.nodes-run.violated': 'A node failed to start, or stopped',
  'invariant.maelstrom.nodes-run.broken': '<n>{node}</n> has failed.',
  'invariant.maelstrom.valid': 'Maelstrom’s checks',
  'invariant.maelstrom.valid.violated': 'Maelstrom’s checks failed',
  'invariant.maelstrom.valid.broken': 'The history is not valid.',
  'invariant.maelstrom.strictly-valid': 'Stricter checks',
  'invariant.maelstrom.strictly-valid.violated': 'The stricter checks failed',
  'invariant.maelstrom.strictly-valid.broken': 'The history fails a check that Maelstrom does not make.',
  'metric.serverMessages': 'Messages between servers',
  'metric.messagesPerOperation': 'Messages per operation',
  'metric.messagesPerOperation.how': 'Only messages between servers count. ',
  'metric.stableLatencyMedianMs': 'Median stable latency',
  'metric.stableLatencyMaxMs': 'Maximum stable latency',

  'setting.maelstrom.workload': 'workload',
  'setting.maelstrom.nodeCount': 'number of nodes',
  'setting.maelstrom.names': 'names of the nodes',
  'setting.maelstrom.timeLimit': 'time limit',
  'setting.maelstrom.rate': 'operations a second',
  'setting.maelstrom.clientsPerNode': 'clients for each node',
  'setting.maelstrom.concurrency': 'number of clients',
  'setting.maelstrom.latency': 'mean latency',
  'setting.maelstrom.latencyDist': 'distribution of latency',
  'setting.maelstrom.nemesis': 'faults',
  'setting.maelstrom.nemesisInterval': 'mean time between faults and repairs',
  'setting.maelstrom.topology': 'suggested topology',
  'setting.maelstrom.availability': 'required availability',
  'setting.maelstrom.consistencyModels': 'consistency models',
  'setting.maelstrom.keyCount': 'keys in use at a time',
  'setting.maelstrom.maxTxnLength': 'longest transaction',
  'setting.maelstrom.maxWritesPerKey': 'writes for each key',
  'setting.maelstrom.services': 'further services',
  'setting.maelstrom.example': 'built-in program',
  'setting.maelstrom.clients': 'node of the clients',
} as const satisfies Captions<'maelstrom'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
