/** English texts for the findings of Maelstrom's workloads. */
export const texts = {
  'maelstrom.finding.never-succeeded': 'No {type} request succeeded, of {count} that were sent.',
  'maelstrom.finding.unavailable':
    'Only {ok} of {all} operations succeeded, and {percent}% must. The first that did not went to {node}.',
  'maelstrom.finding.no-operations': 'No client began an operation, so nothing was checked.',
  'maelstrom.finding.final-unanswered': '{node} answered no final read, so what it holds in the end is unknown.',
  'maelstrom.finding.answer-type': '{node} answered {type} with the type {value} instead of {type}_ok.',
  'maelstrom.finding.answer-missing': 'The {type}_ok of {node} lacks the field {field}.',
  'maelstrom.finding.answer-form': 'The field {field} in the {type}_ok of {node} has the wrong form: {value}.',
  'maelstrom.finding.answer-extra': 'The {type}_ok of {node} has the field {field}, which Maelstrom does not allow.',
  'maelstrom.finding.answer-unaddressed':
    'The {type}_ok of {node} has no number as in_reply_to, so the client does not take it for its answer.',
  'maelstrom.finding.echo-differs': '{node} was sent {sent} and echoed {got}.',
  'maelstrom.finding.echo-missing': '{node} did not echo {sent}.',
  'maelstrom.finding.id-twice': 'The id {id} was generated twice, by {first} and by {node}.',
  'maelstrom.finding.element-lost':
    'The value {element} is lost: {from} received it, and the last read of {node} lacks it.',
  'maelstrom.finding.never-added': 'A read of {node} holds {element}, which no client had sent.',
  'maelstrom.finding.element-twice': 'A read of {node} holds {element} twice.',
  'maelstrom.finding.nothing-stable': 'No element was added and then read, so there is nothing to judge.',
  'maelstrom.finding.wrong-sum': 'The final read of {node} is {value}, but the acknowledged adds sum to {sum}.',
  'maelstrom.finding.impossible-sum':
    'The final read of {node} is {value}. The acknowledged adds sum to {sum}, and no choice of the unacknowledged ones ({low} to {high}) gives that value.',
  'maelstrom.finding.not-linearizable':
    'Key {key} is not linearizable: a {type} on {node} found {found}, where the longest valid order has {value}.',
  'maelstrom.finding.search-ended': 'The search for a valid order of the operations on key {key} reached its limit.',
  'maelstrom.finding.offset-twice':
    'Offset {offset} of key {key} holds two messages: {otherMessage}, and on {node} {message}.',
  'maelstrom.finding.message-twice':
    'Message {message} of key {key} has two offsets: {otherOffset}, and on {node} {offset}.',
  'maelstrom.finding.failed-send-polled':
    'A poll of {node} returned message {message} of key {key}, whose send had failed.',
  'maelstrom.finding.never-sent': 'A poll of {node} returned message {message} of key {key}, which no client had sent.',
  'maelstrom.finding.message-lost':
    'Message {message} of key {key} is lost: it was acknowledged at offset {offset}, and polls of {node} went past it.',
  'maelstrom.finding.message-unseen':
    'Message {message} of key {key} was acknowledged at offset {offset}, and no poll ever returned it.',
  'maelstrom.finding.commit-failed':
    '{node} did not acknowledge a commit_offsets, so the poll before it counts as failed, and offset {offset} of key {key} as missed.',
  'maelstrom.finding.not-judged': 'A value was read that nobody had written, and Maelstrom then gives no verdict.',
  'maelstrom.finding.send-goes-back':
    '{node} gave a send to key {key} offset {offset}, after the same client had been given {otherOffset}.',
  'maelstrom.finding.poll-goes-back': 'A poll of {node} goes back on key {key}: offset {offset} follows {otherOffset}.',
  'maelstrom.finding.poll-skips':
    'A poll of {node} skips offset {skipped} of key {key}: {offset} follows {otherOffset}.',
  'maelstrom.finding.never-written': 'A transaction on {node} read {other} from key {key}, which nobody had written.',
  'maelstrom.finding.duplicate-elements':
    'Duplicate elements: a transaction on {node} read {value} from key {key}, with {other} twice.',
  'maelstrom.finding.G1a':
    'Aborted read (G1a): a transaction on {node} read {other} from key {key}, written by one that failed.',
  'maelstrom.finding.G1b':
    'Intermediate read (G1b): a transaction on {node} read {value} from key {key}, but the writer of {other} wrote that key again.',
  'maelstrom.finding.future-read':
    'Future read: a transaction on {node} read {other} from key {key} before it wrote that value itself.',
  'maelstrom.finding.internal':
    'Internal anomaly: a transaction on {node} read {value} from key {key}, against its own earlier steps.',
  'maelstrom.finding.incompatible-order':
    'Incompatible order: key {key} was read as {other}, and on {node} as {value}. Neither is a prefix of the other.',
  'maelstrom.finding.lost-update':
    'Lost update: two transactions both read {value} from key {key} and then wrote that key, the second on {node}.',
  'maelstrom.finding.cycle':
    '{anomaly}: each of these transactions must come before the next, which no order allows: {cycle}.',
  'maelstrom.finding.own-write-missed':
    'A transaction on {node} wrote key {key}, and then read it as {value}, as if nobody ever had.',
  'maelstrom.finding.nothing-kept':
    'No write is kept: no read shows a write of another transaction, although {count} reads came after a write of their key on the same node.',
  'maelstrom.finding.endless':
    'The nodes answer each other without end, so the test was stopped; the last message was {input}, to {node}. Pass a message on only if it is new. --real runs such nodes at the speed of the machine.',
  'maelstrom.finding.other-steps': '{node} was sent the transaction {sent}, and answered with other steps: {got}.',
};
