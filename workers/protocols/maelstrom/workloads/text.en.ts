/** What the checks of Maelstrom's workloads find. */
export const texts = {
  'maelstrom.finding.never-succeeded': 'No {type} request succeeded, of {count} that were sent.',
  'maelstrom.finding.unavailable':
    'Only {ok} of {all} operations succeeded, and {percent}% must. The first that did not went to {node}.',
  'maelstrom.finding.final-unanswered': '{node} answered no final read, so what it holds in the end is unknown.',
  'maelstrom.finding.answer-type': '{node} answered {type} with the type {value} instead of {type}_ok.',
  'maelstrom.finding.answer-missing': 'The {type}_ok of {node} lacks the field {field}.',
  'maelstrom.finding.answer-form': 'The field {field} in the {type}_ok of {node} has the wrong form: {value}.',
  'maelstrom.finding.answer-extra': 'The {type}_ok of {node} has the field {field}, which Maelstrom does not allow.',
  'maelstrom.finding.echo-differs': '{node} was sent {sent} and echoed {got}.',
  'maelstrom.finding.echo-missing': '{node} did not echo {sent}.',
  'maelstrom.finding.id-twice': 'The id {id} was generated twice, by {first} and by {node}.',
  'maelstrom.finding.element-lost': '{element} is lost: {from} received it, and the last read of {node} lacks it.',
  'maelstrom.finding.never-added': 'A read of {node} holds {element}, which no client had sent.',
  'maelstrom.finding.element-twice': 'A read of {node} holds {element} twice.',
  'maelstrom.finding.nothing-stable': 'No element was added and then read, so there is nothing to judge.',
  'maelstrom.finding.wrong-sum': 'The final read of {node} is {value}, but the acknowledged adds sum to {sum}.',
  'maelstrom.finding.impossible-sum':
    'The final read of {node} is {value}. The acknowledged adds sum to {sum}, and no choice of the unacknowledged ones ({low} to {high}) gives that value.',
  'maelstrom.finding.not-linearizable':
    'Key {key} is not linearizable: a {type} on {node} found {found}, where the longest valid order has {value}.',
  'maelstrom.finding.search-ended': 'The search for a valid order of the operations on key {key} reached its limit.',
};
