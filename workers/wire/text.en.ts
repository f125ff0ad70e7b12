/**
 * English error texts for the bytes or fields of a message. `{name}` is a slot; the Chinese ones are in `text.zh.ts`.
 */
export const texts = {
  'wire.short': 'byte {offset}, {field}: the message ends here; bytes missing: {missing}',
  'wire.left': 'byte {offset}: the message should end here; bytes left over: {left}',
  'wire.value': 'byte {offset}, {field}: found {value}; expected {expected}',
  'wire.deep': 'byte {offset}, {field}: nested more than {maximum} levels deep',
  'wire.absent': '{field}: missing; expected {expected}',
  'wire.field': '{field}: found {value}; expected {expected}',
} as const;
