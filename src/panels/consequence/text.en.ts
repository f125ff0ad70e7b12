/** Texts of the countdown after a fault, and of the routes' badge. */
export const texts = {
  'consequence.waiting': 'In <b>{span}</b>: {what}.',
  'consequence.unnoticed.cut': '{nodes} {nodes:has|have} not noticed the cut yet',
  'consequence.unnoticed.cut.both': '{a} and {b} have not noticed the cut yet',
  'consequence.unnoticed.crash': '{nodes} {nodes:has|have} not noticed the crash yet',
  'consequence.unnoticed.crash.both': '{a} and {b} have not noticed the crash yet',
  'consequence.unnoticed.many': '{count} routers have not noticed the failure yet',
  'consequence.severed-now': 'Some destinations are unreachable',
  'consequence.still-broken': 'Some routes do not work yet',
  'consequence.key.route': 'forwarding path from {from} to {to}',
  'consequence.key.broken': 'broken part of a route',
  'consequence.key.old': 'earlier forwarding path',
} as const;
