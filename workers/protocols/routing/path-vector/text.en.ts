import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for path-vector routing. */
export const texts = {
  'word.path-preferred': 'prefers',
  'word.path-only': 'accepts only',
  'word.path-fallback': 'or else',
  'path-vector.badge.none': 'no route',
  'path-vector.badge': 'to {to}: {cost}',
  'path-vector.message.Update.refused': 'Withdrawal',
  'path-vector.message.Update': 'Route update',
  'path-vector.message.Open': 'Session start',
  'path-vector.message.Notification': 'Session end',
  'path-vector.message.Keepalive': 'Keepalive',
  'path-vector.on-graphs':
    'Every node is an autonomous system: it announces whole paths to its neighbours, and rejects those that contain itself.',
  'path-vector.link.customer': 'customer of {node}',
  'path-vector.link.peers': 'peers',
  'path-vector.node.network': 'network',
  'path-vector.node.network.add': 'Add a network',
  'path-vector.start.sentence': '<n>{node}</n> sends an Open message on each working link, to start a session.',
  'path-vector.start.why': '<v>neighbours</v>= <b>{neighbours}</b>',
  'path-vector.open.sentence':
    '<n>{node}</n> received an Open message from <n>{neighbour}</n>: the session is open, and they can exchange routes.',
  'path-vector.keepalive.sentence': 'A Keepalive of <n>{node}</n> is due in each open session, so that it stays up.',
  'path-vector.keepalive.why': '<v>open sessions</v>= <b>{neighbours}</b>',
  'path-vector.kept.sentence': '<n>{node}</n> received an update from <n>{from}</n>. Its best routes do not change.',
  'path-vector.kept.why': '<v>destinations announced or withdrawn</v>= <b>{offers}</b>',
  'path-vector.resent.sentence': 'TCP on <n>{node}</n> sends the lost “{message}” to <n>{neighbour}</n> again.',
  'path-vector.resent.why': '<v>no acknowledgement</v>for <b>{waited}</b> ms; retransmission <b>{resent}</b>',
  'path-vector.early.sentence':
    'An earlier update from <n>{neighbour}</n> is missing, so TCP on <n>{node}</n> holds this message back.',
  'path-vector.cease-sent.sentence': '<n>{node}</n> shuts down, and ends its sessions with a Cease notification.',
  'path-vector.cease-sent.why': '<v>sessions</v>= <b>{neighbours}</b>',
  'path-vector.ceased.sentence':
    '<n>{node}</n> received a Cease from <n>{neighbour}</n>, and dropped all routes through that neighbour.',
  'path-vector.timer.hold.next': '{node} checks its hold timer',
  'path-vector.timer.hold.sentence': '<n>{node}</n> checked its hold timer: no session has been silent for too long.',
  'path-vector.gap.sentence': '<n>{node}</n> is missing a message from <n>{neighbour}</n>, so it resets their session.',
  'path-vector.hold-expired.sentence':
    '<n>{node}</n> heard nothing from <n>{neighbour}</n> for {silence} s, and ended their session.',
  'path-vector.carrier-lost.sentence':
    '<n>{node}</n> lost the carrier signal from <n>{neighbour}</n>, and dropped all routes through that neighbour.',
  'path-vector.carrier-back.sentence':
    '<n>{node}</n> detects the carrier signal from <n>{neighbour}</n> and begins a session.',
  'path-vector.cost-changed.sentence':
    'The cost of the link from <n>{node}</n> to <n>{neighbour}</n> changed from {was} to {cost}.',
  'path-vector.lost.sentence': '<n>{node}</n> has no route to <n>{to}</n> any more.',
  'path-vector.lost.why': '<v>before</v>= <b>{was}</b>',
  'path-vector.choose-only.sentence': '<n>{node}</n> takes its only usable route to <n>{to}</n>: {path}.',
  'path-vector.choose-only.why': '<v>cost</v>= <b>{cost}</b>',
  'path-vector.choose-preferred.sentence':
    'By its policy, <n>{node}</n> prefers the route to <n>{to}</n> via <n>{from}</n>: {path}.',
  'path-vector.choose-preferred.why':
    '<v>its own policy</v>puts <b>{path}</b> before <b>{other}</b>, whatever they cost',
  'path-vector.choose-shorter.sentence':
    'Of the routes to <n>{to}</n> that its policy ranks highest, <n>{node}</n> takes the cheapest: {path}.',
  'path-vector.choose-shorter.why': '<v>cost</v>= <b>{cost}</b> < <b>{otherCost}</b> of <b>{other}</b>',
  'path-vector.choose-equal.sentence':
    'Two routes to <n>{to}</n> cost the same. <n>{node}</n> takes {path}: ties go to fewer hops, then to the lower neighbour name.',
  'path-vector.choose-equal.why': '<v>cost</v>= <b>{cost}</b>, like <b>{other}</b>',
  'path-vector.choose-shorter-path.sentence':
    'Of the routes to <n>{to}</n> that its policy ranks highest, <n>{node}</n> takes the shortest AS path: {path}.',
  'path-vector.choose-shorter-path.why': '<v>length</v>= <b>{cost}</b> < <b>{otherCost}</b> of <b>{other}</b>',
  'path-vector.choose-equal-path.sentence':
    'Two AS paths to <n>{to}</n> are equally long. <n>{node}</n> takes {path}: ties go to the lower neighbour name.',
  'path-vector.choose-equal-path.why': '<v>length</v>= <b>{cost}</b>, like <b>{other}</b>',
  'path-vector.timer.keepalive.next': 'Keepalives of {node} are due',
  'path-vector.timer.advertise.next': '{node} may send its next update',
  'path-vector.timer.advertise.sentence': 'The pause between two updates is over: <n>{node}</n> may send its next one.',
  'path-vector.panel.ways': 'Routes',
  'path-vector.panel.ways.chosen': 'bold: chosen; pale: offered',
  'path-vector.column.path': 'AS path',
  'invariant.path-vector.settles': 'Routes do not oscillate',
  'invariant.path-vector.settles.violated': 'Routes oscillate',
  'invariant.path-vector.settles.broken':
    '<n>{node}</n> has switched {times} times to the route {path}: the routes oscillate.',
  'invariant.path-vector.no-valleys': 'Routes are valley-free: no unpaid transit',
  'invariant.path-vector.no-valleys.violated': 'A route has a valley: unpaid transit',
  'invariant.path-vector.no-valleys.lost_one': 'A route has leaked',
  'invariant.path-vector.no-valleys.lost_other': 'Routes have leaked',
  'invariant.path-vector.no-valleys.broken':
    'On a route of <n>{node}</n>, <n>{through}</n> carries traffic between two networks, neither of which is its customer.',
  'invariant.path-vector.routes-exist': 'Every route exists in the network',
  'invariant.path-vector.routes-exist.violated': 'A route does not exist in the network',
  'invariant.path-vector.routes-exist.broken':
    '<n>{node}</n> keeps the route {path} to <n>{to}</n>, although that path no longer exists.',
  'invariant.path-vector.routes-optimal': 'Without policies, every route is a shortest path',
  'invariant.path-vector.routes-optimal.violated': 'A route is not a shortest path',
  'invariant.path-vector.routes-optimal.broken':
    'The route from <n>{node}</n> to <n>{to}</n> is not the shortest: expected {expected}, found {found}.',
  'metric.stableOutcomes': 'Stable states',
  'rule.tells-everybody': 'Routes from peers and providers are announced to customers only',
  'setting.path-vector.aigp': 'link costs before AS path length (AIGP)',
  'setting.path-vector.leaks': 'networks that leak routes',
  'setting.path-vector.advertisementInterval': 'time between two updates',
  'setting.path-vector.destination': 'destination shown',
  'setting.leaks."".short': 'no leak',
  'setting.leaks.short': '{value} leaks',
} as const satisfies Captions<'path-vector'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
