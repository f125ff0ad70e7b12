import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for Link-State routing. */
export const texts = {
  'link-state.message.LinkStateUpdate': 'Route update',
  'link-state.message.Database': 'Database',
  'link-state.message.DatabaseDescription': 'Database summary',
  'link-state.message.LinkStateAck': 'Ack',
  'link-state.message.DatabaseAck': 'Ack',
  'link-state.message.LinkStateRequest': 'LSA request',
  'link-state.message.Hello': 'Hello',
  'link-state.on-graphs': 'Every router floods the state of its links and computes its own forwarding table.',
  'link-state.hello-sent.sentence':
    '<n>{node}</n> sent a Hello on each working interface ({count} in all), as it does every {interval} s.',
  'link-state.hello.sentence':
    '<n>{node}</n> received a Hello from <n>{neighbour}</n>, so the neighbour is still reachable.',
  'link-state.hello-first.sentence':
    '<n>{node}</n> discovered the neighbour <n>{neighbour}</n>, whose Hello does not list <n>{node}</n> yet.',
  'link-state.hello-missing.sentence':
    'A Hello from <n>{neighbour}</n> is overdue. <n>{node}</n> waits until the dead interval ends.',
  'link-state.hello-missing.why': '<v>silence</v>= <b>{silence}</b> s < dead interval <b>{dead}</b> s',
  'link-state.dead.sentence':
    '<n>{node}</n> received no Hello from <n>{neighbour}</n> for the dead interval and declared it down.',
  'link-state.dead.why': '<v>silence</v>= <b>{silence}</b> s ≥ dead interval <b>{dead}</b> s',
  'link-state.hello-mismatch.sentence':
    '<n>{node}</n> drops the Hello of <n>{neighbour}</n>: their timers differ, so they form no adjacency.',
  'link-state.hello-mismatch.why':
    '<v>hello and dead interval</v>= <b>{theirHello}</b> and <b>{theirDead}</b> s; its own are <b>{hello}</b> and <b>{dead}</b> s',
  'link-state.shut-down.sentence':
    '<n>{node}</n> shuts down. Its last Hellos list no neighbour, which ends its adjacencies.',
  'link-state.one-way.sentence':
    'The Hello from <n>{neighbour}</n> no longer lists <n>{node}</n>, so their two-way contact ended.',
  'link-state.copied.sentence':
    'The switch <n>{node}</n> copied a packet from <n>{from}</n> to the other routers on the segment.',
  'link-state.hop.segment': 'The switch <n>{node}</n> forwards “{message}” towards <n>{to}</n>.',
  'link-state.copied.why': '<v>copies</v>= <b>{count}</b>; addressed to <b>{group}</b>',
  'link-state.not-for-us.sentence':
    '<n>{node}</n> ignored a packet from <n>{from}</n> that is only for the designated router and its backup.',
  'link-state.elected.sentence':
    '<n>{node}</n> elected <n>{designated}</n> as the designated router on <n>{network}</n>, and <n>{backup}</n> as the backup.',
  'link-state.elected.sentence_interim':
    'For now, <n>{node}</n> takes <n>{designated}</n> for the designated router on <n>{network}</n>. The backup is not settled.',
  'link-state.elected.why':
    '<v>routers</v>= <b>{candidates}</b>; roles are kept; else the highest priority wins, then router ID',
  'link-state.elected-self.sentence':
    '<n>{node}</n> is the designated router on <n>{network}</n>: it originates the segment’s network-LSA.',
  'link-state.elected-self.why':
    '<v>routers</v>= <b>{candidates}</b>; priority <b>{priority}</b>; backup: <b>{backup}</b>',
  'link-state.elected-backup.sentence':
    '<n>{node}</n> is the backup designated router on <n>{network}</n>: it takes over if <n>{designated}</n> fails.',
  'link-state.elected-backup.why': '<v>routers</v>= <b>{candidates}</b>; priority <b>{priority}</b>',
  'link-state.elected-nobody.sentence':
    'No router on <n>{network}</n> is eligible as the designated router, so <n>{node}</n> forms no adjacency there.',
  'link-state.network.sentence':
    'As the designated router, <n>{node}</n> announced which routers are on <n>{network}</n>.',
  'link-state.network.why': '<v>network-LSA</v>: routers <b>{links}</b>; sequence <b>{sequence}</b>',
  'link-state.network-flush.sentence':
    '<n>{node}</n> withdrew its network-LSA for <n>{network}</n>: it is no longer the designated router, or has no adjacency left.',
  'link-state.network-flush.why': '<v>age</v>= <b>3600</b> s = MaxAge',
  'link-state.originate-designated.sentence':
    '<n>{node}</n> announced its link to <n>{network}</n> again, because <n>{designated}</n> is now the designated router there.',
  'link-state.originate-designated.why': '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>; links: <b>{links}</b>',
  'link-state.learn-network.sentence': '<n>{node}</n> learned from <n>{from}</n> which routers are on <n>{origin}</n>.',
  'link-state.learn-network.why': '<v>network-LSA</v> of {by}: routers <b>{links}</b>; sequence <b>{sequence}</b>',
  'link-state.learn-designated.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that <n>{origin}</n> names <n>{designated}</n> as the designated router on <n>{to}</n>.',
  'link-state.learn-designated.why': '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>, so it is newer',
  'link-state.summary.sentence':
    'The border router <n>{node}</n> advertised its distance to <n>{network}</n> into the other area.',
  'link-state.summary.why': '<v>summary-LSA</v>: cost <b>{cost}</b>; sequence <b>{sequence}</b>',
  'link-state.summary-flush.sentence':
    'The border router <n>{node}</n> told the other area that it no longer reaches <n>{network}</n>.',
  'link-state.summary-flush.why': '<v>age</v>= <b>3600</b> s = MaxAge',
  'link-state.summary-route.sentence':
    '<n>{node}</n> updated its route to <n>{to}</n>, which is in another area. Changed routes: {changed}.',
  'link-state.summary-route.why':
    '<v>d({to})</v>= distance to the border router + the distance it announced = <b>{distance}</b>',
  'link-state.summary-lost.sentence':
    '<n>{node}</n> removed its route to <n>{to}</n>, which is in another area. It did not have to run Dijkstra.',
  'link-state.summary-lost.why': '<v>d({to})</v>= <b>∞</b>, was <b>{was}</b>',
  'link-state.learn-summary.sentence':
    '<n>{node}</n> received a summary-LSA from <n>{from}</n>: the distance from the border router <n>{by}</n> to <n>{origin}</n>.',
  'link-state.learn-summary.why': '<v>cost({by}, {origin})</v>= <b>{cost}</b>; sequence <b>{sequence}</b>',
  'link-state.two-way.sentence':
    '<n>{node}</n> has two-way contact with <n>{neighbour}</n>, and sent it the headers of the LSAs in its database.',
  'link-state.two-way.why': '<v>headers</v>= <b>{entries}</b>, 20 bytes each',
  'link-state.database.sentence':
    '<n>{node}</n> received the LSA headers of <n>{from}</n>, and replies with any LSAs that <n>{from}</n> lacks.',
  'link-state.database.why': '<v>LSAs</v>= <b>{entries}</b> at {from}, which lacks <b>{lacking}</b>',
  'link-state.database-again.sentence':
    '<n>{neighbour}</n> has not answered, so <n>{node}</n> repeats a packet of the database exchange.',
  'link-state.database-again.why': '<v>waited</v>= <b>{wait}</b> s',
  'link-state.exchange-offered.sentence':
    '<n>{node}</n> has two-way contact with <n>{neighbour}</n>, and offered to be the master of the database exchange.',
  'link-state.exchange-offered.why': '<v>state</v>= <b>ExStart</b>; sequence number <b>{sequence}</b>',
  'link-state.exchange.sentence':
    '<n>{node}</n> is the master of the exchange with <n>{neighbour}</n>, because its router ID is higher.',
  'link-state.exchange.sentence_follows':
    '<n>{neighbour}</n> has the higher router ID, so <n>{node}</n> accepts it as the master of the exchange.',
  'link-state.exchange.why': '<v>state</v>= <b>Exchange</b>; LSAs to describe: <b>{entries}</b>',
  'link-state.exchange-anew.sentence':
    'The database exchange of <n>{node}</n> and <n>{neighbour}</n> got out of step, so they start it again.',
  'link-state.described.sentence':
    '<n>{neighbour}</n> told <n>{node}</n> which LSAs it has. <n>{node}</n> notes those that it lacks.',
  'link-state.described.why': '<v>headers</v>= <b>{entries}</b>; missing or older at {node}: <b>{lacking}</b>',
  'link-state.request.sentence': '<n>{node}</n> requested its missing LSAs from <n>{neighbour}</n>.',
  'link-state.request.why': '<v>state</v>= <b>Loading</b>; LSAs requested: <b>{count}</b> of <b>{lacking}</b>',
  'link-state.requested.sentence': '<n>{neighbour}</n> had requested LSAs, and <n>{node}</n> sent them.',
  'link-state.requested.why': '<v>LSAs</v>= <b>{count}</b>',
  'link-state.full.sentence': '<n>{node}</n> and <n>{neighbour}</n> have exchanged databases: they are fully adjacent.',
  'link-state.full.why': '<v>cost({node}, {neighbour})</v>= <b>{cost}</b>',
  'link-state.carrier-lost.sentence':
    '<n>{node}</n> lost the carrier signal from <n>{neighbour}</n> and declared it down at once.',
  'link-state.carrier-back.sentence':
    '<n>{node}</n> detected the carrier signal from <n>{neighbour}</n> and sent a Hello.',
  'link-state.cost-changed.sentence':
    'The cost of the link from <n>{node}</n> to <n>{neighbour}</n> changed from {was} to {cost}.',
  'link-state.cost-changed.why': '<v>cost({node}, {neighbour})</v>= <b>{cost}</b>, was <b>{was}</b>',
  'link-state.withdrawn.sentence':
    '<n>{node}</n> sets the advertised cost of all its links to the maximum, so that others route around it.',
  'link-state.withdrawn.why': '<v>cost</v>= <b>{cost}</b> = MaxLinkMetric',
  'link-state.withdrawn.sentence_back':
    '<n>{node}</n> restores the advertised costs of its links, so that others route through it again.',
  'link-state.withdrawn.why_back': '<v>cost</v>= as configured on each link',
  'link-state.originate.sentence': '<n>{node}</n> originated its first LSA, which lists its links, and flooded it.',
  'link-state.originate.why':
    '<v>sequence</v>= <b>{sequence}</b>; links: <b>{links}</b>; interfaces: <b>{interfaces}</b>',
  'link-state.originate-lost.sentence':
    '<n>{node}</n> writes a new LSA, in which its link to <n>{neighbour}</n> is gone.',
  'link-state.originate-lost.why':
    '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>; links left: <b>{links}</b>; neighbours told: <b>{interfaces}</b>',
  'link-state.originate-gained.sentence': '<n>{node}</n> announced its new link to <n>{neighbour}</n>.',
  'link-state.originate-gained.why': '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>; links: <b>{links}</b>',
  'link-state.originate-again.sentence': '<n>{node}</n> announced its links again, with the same neighbours as before.',
  'link-state.originate-again.why': '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>; links: <b>{links}</b>',
  'link-state.originate-wait.sentence':
    '<n>{node}</n> has to announce a change, but sent its last LSA less than 5 s ago, so it waits.',
  'link-state.originate-wait.why': '<v>wait</v>= <b>{wait}</b> s, until MinLSInterval = 5 s is over',
  'link-state.refresh.sentence': '<n>{node}</n> refreshes its LSA before it reaches its maximum age.',
  'link-state.refresh.why': '<v>age</v>= <b>{interval}</b> s, half of MaxAge = 3600 s',
  'link-state.flush.sentence':
    '<n>{node}</n> has used its last sequence number, so it flushes its LSA from all databases.',
  'link-state.aged-out.sentence':
    'An LSA about <n>{origin}</n> was not refreshed for an hour, so <n>{node}</n> flushes it.',
  'link-state.aged-out.why': '<v>age</v>= <b>3600</b> s = MaxAge',
  'link-state.corrupted.sentence':
    'An LSA in the memory of <n>{node}</n> no longer matches its checksum, so the router restarts.',
  'link-state.own-newer.sentence':
    '<n>{node}</n> received its own LSA from before its restart, so its next LSA needs a higher sequence number.',
  'link-state.own-newer.why': '<v>sequence</v>= <b>{sequence}</b> + 1 for the next one',
  'link-state.learn-first.sentence':
    '<n>{node}</n> learned the links of <n>{origin}</n> from <n>{from}</n>, and floods the LSA onward if need be.',
  'link-state.learn-first.why':
    '<v>LSAs known</v>= <b>{known}</b>; links of {origin}: <b>{links}</b>; neighbours told: <b>{interfaces}</b>',
  'link-state.learn-many.sentence':
    '<n>{node}</n> received {count} new LSAs from <n>{from}</n> in one packet, and floods them onward if need be.',
  'link-state.learn-many.why': '<v>LSAs known before</v>= <b>{known}</b>; neighbours told: <b>{interfaces}</b>',
  'link-state.learn-lost.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that <n>{origin}</n> has lost its link to <n>{to}</n>.',
  'link-state.learn-lost.why':
    '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>, so it is newer; neighbours told: <b>{interfaces}</b>',
  'link-state.learn-gained.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that <n>{origin}</n> has a link to <n>{to}</n>.',
  'link-state.learn-gained.why':
    '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>, so it is newer; cost <b>{cost}</b>',
  'link-state.learn-cost.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that the link from <n>{origin}</n> to <n>{to}</n> has a new cost.',
  'link-state.learn-cost.why': '<v>cost({origin}, {to})</v>= <b>{cost}</b>; sequence <b>{sequence}</b> > <b>{was}</b>',
  'link-state.learn-refresh.sentence':
    '<n>{node}</n> received a refreshed LSA of <n>{origin}</n> from <n>{from}</n>. The links of <n>{origin}</n> are unchanged.',
  'link-state.learn-refresh.why': '<v>sequence</v>= <b>{sequence}</b> > <b>{was}</b>, but the links are the same',
  'link-state.learn-checksum.sentence':
    '<n>{node}</n> accepted an LSA about <n>{origin}</n> from <n>{from}</n> with the same sequence number as its own copy.',
  'link-state.learn-checksum.why': '<v>sequence</v>= <b>{sequence}</b> in both; the higher checksum counts as newer',
  'link-state.learn-old.sentence':
    '<n>{node}</n> accepted an LSA about <n>{origin}</n> from <n>{from}</n>, although it is not newer than its own copy.',
  'link-state.learn-old.why': '<v>sequence</v>= <b>{sequence}</b> ≤ <b>{was}</b>; the rule that forbids this is off',
  'link-state.learn-flushed.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that an LSA about <n>{origin}</n> is no longer valid.',
  'link-state.learn-flushed.why': '<v>age</v>= <b>3600</b> s = MaxAge',
  'link-state.duplicate.sentence':
    '<n>{node}</n> already had this LSA about <n>{origin}</n>. It sent <n>{from}</n> an acknowledgement, and does not flood the LSA again.',
  'link-state.duplicate.why': '<v>sequence</v>= <b>{sequence}</b> = <b>{mine}</b>, so it is not newer',
  'link-state.implied-ack.sentence':
    '<n>{node}</n> was flooding an LSA about <n>{origin}</n> to <n>{from}</n> and received the same one back: an implied acknowledgement.',
  'link-state.implied-ack.why': '<v>sequence</v>= <b>{sequence}</b> = <b>{mine}</b>, so it is not newer',
  'link-state.damaged.sentence':
    '<n>{node}</n> discarded an LSA about <n>{origin}</n> from <n>{from}</n>: its checksum does not match its content.',
  'link-state.older.sentence':
    '<n>{from}</n> sent an outdated LSA about <n>{origin}</n>, so <n>{node}</n> sent back the newer one.',
  'link-state.older.why': '<v>sequence</v>= <b>{sequence}</b> < <b>{mine}</b>',
  'link-state.early.sentence':
    '<n>{node}</n> ignored a new LSA about <n>{origin}</n>: it came less than a second after the previous one.',
  'link-state.early.why':
    '<v>sequence</v>= <b>{sequence}</b> > <b>{mine}</b>, but sooner than MinLSArrival = <b>1</b> s',
  'link-state.ack.sentence': '<n>{node}</n> received an acknowledgement of LSAs from <n>{neighbour}</n>.',
  'link-state.ack.why': '<v>acknowledged</v>= <b>{count}</b>; still waiting: <b>{waiting}</b>',
  'link-state.ack-sent.sentence': '<n>{node}</n> sent <n>{neighbour}</n> its delayed acknowledgements in one packet.',
  'link-state.ack-sent.why': '<v>acknowledged</v>= <b>{count}</b>',
  'link-state.resend.sentence': '<n>{neighbour}</n> has not acknowledged some LSAs, so <n>{node}</n> sent them again.',
  'link-state.resend.sentence_early':
    '<n>{node}</n> checks whether an LSA is due to be resent to <n>{neighbour}</n>: none is.',
  'link-state.resend.why': '<v>not acknowledged</v>= <b>{waiting}</b>',
  'link-state.spf-scheduled.sentence':
    'The database of <n>{node}</n> changed. It will compute its shortest paths in {delay} ms.',
  'link-state.spf-scheduled.why': '<v>delay</v>= <b>{delay}</b> ms (back-off: {backoff})',
  'link-state.spf-same.sentence': '<n>{node}</n> ran Dijkstra. No route changed.',
  'link-state.spf-same.why': '<v>routes</v>= <b>{reached}</b>, changed <b>0</b>',
  'link-state.spf-first.sentence': '<n>{node}</n> ran Dijkstra and filled its forwarding table.',
  'link-state.spf-first.why':
    '<v>d({to})</v>= d({via}) + cost = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>',
  'link-state.spf-gained.sentence':
    '<n>{node}</n> reran Dijkstra: <n>{to}</n> is now reachable. Changed routes: {changed}.',
  'link-state.spf-gained.why':
    '<v>d({to})</v>= d({via}) + cost = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>, was ∞',
  'link-state.spf-longer.sentence':
    '<n>{node}</n> reran Dijkstra: the path to <n>{to}</n> now costs more. Changed routes: {changed}.',
  'link-state.spf-longer.why':
    '<v>d({to})</v>= d({via}) + cost = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>, was <b>{was}</b>',
  'link-state.spf-shorter.sentence':
    '<n>{node}</n> reran Dijkstra: the path to <n>{to}</n> now costs less. Changed routes: {changed}.',
  'link-state.spf-shorter.why':
    '<v>d({to})</v>= d({via}) + cost = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>, was <b>{was}</b>',
  'link-state.spf-rerouted.sentence':
    '<n>{node}</n> reran Dijkstra: same cost to <n>{to}</n>, different next hops. Changed routes: {changed}.',
  'link-state.spf-rerouted.why':
    '<v>d({to})</v>= <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>; equal-cost next hops: <b>{hops}</b>',
  'link-state.spf-lost.sentence':
    '<n>{node}</n> reran Dijkstra: <n>{to}</n> is unreachable. Changed routes: {changed}.',
  'link-state.spf-lost.why': '<v>d({to})</v>= <b>∞</b>, was <b>{was}</b>',

  'link-state.panel.tree': 'Shortest-path run {run}',
  'link-state.node.segment': 'shared segment',
  'link-state.area': 'Area {area}',
  'link-state.panel.database.area': 'Link-state database of area {area}',
  'link-state.panel.last.summary': 'Summary-LSA about {origin}',
  'link-state.panel.neighbours': 'Neighbours',
  'link-state.panel.database': 'Link-state database',
  'link-state.panel.database.size': '{size} {size:LSA|LSAs}',
  'link-state.panel.database.newest': 'newest {shown} of {size} LSAs',
  'link-state.panel.last': 'Router-LSA from {origin}',
  'link-state.panel.last.network': 'Network-LSA about {origin}',
  'link-state.type.network': 'network-LSA',
  'link-state.type.summary': 'summary-LSA',
  'link-state.column.neighbour': 'Neighbour',
  'link-state.column.state': 'state',
  'link-state.column.waiting': 'unacked',
  'link-state.column.sequence': 'sequence',
  'link-state.column.links': 'links',
  'link-state.column.learnt': 'learnt (s)',
  'link-state.field.removed': 'removed',
  'link-state.field.added': 'added',

  'link-state.timer.hello.next': 'a Hello of {node} is due',
  'link-state.timer.hello.sentence': '<n>{node}</n> has no working interface for its Hello.',
  'link-state.timer.originate.next': '{node} checks whether it needs a new LSA',
  'link-state.timer.originate.sentence': '<n>{node}</n> has nothing new to announce for now.',
  'link-state.timer.refresh.next': '{node} refreshes its LSA',
  'link-state.timer.age.next': '{node} looks for outdated LSAs',
  'link-state.timer.spf.next': '{node} computes its shortest paths',
  'link-state.timer.spf-learn.next': '{node} lengthens its SPF delay',
  'link-state.timer.spf-learn.sentence': '<n>{node}</n> switches to the long SPF delay, in case more changes follow.',
  'link-state.timer.spf-holddown.next': '{node} resets its SPF back-off',
  'link-state.timer.spf-holddown.sentence':
    '<n>{node}</n> has seen no change for the hold-down interval, so it returns to the initial SPF delay.',
  'link-state.timer.dead.next': '{node} checks whether a neighbour’s Hellos still come',
  'link-state.timer.database.next': '{node} repeats a packet of the database exchange',
  'link-state.timer.request.next': '{node} requests missing LSAs again',
  'link-state.timer.gather.next': '{node} sends the collected LSAs',
  'link-state.timer.gather.sentence': '<n>{node}</n> sent the LSAs queued for the link {link} in one batch.',
  'link-state.timer.wait.next': '{node} chooses a designated router on {link}',
  'link-state.timer.resend.next': '{node} looks for LSAs to send again',
  'link-state.timer.ack.next': '{node} sends its acknowledgements',
  'invariant.link-state.routes-optimal': 'Every route is a shortest path',
  'invariant.link-state.routes-optimal.violated': 'A route is not a shortest path',
  'invariant.link-state.routes-optimal.broken':
    'The route from <n>{node}</n> to <n>{to}</n> is not the shortest: expected {expected}, found {found}.',
  'invariant.link-state.databases-agree': 'Connected databases agree',
  'invariant.link-state.databases-agree.violated': 'Connected databases differ',
  'invariant.link-state.databases-agree.broken':
    '<n>{node}</n> and <n>{neighbour}</n> hold different LSAs of <n>{origin}</n>.',
  'invariant.link-state.only-newer-installed': 'Only newer LSAs are flooded on',
  'invariant.link-state.only-newer-installed.violated': 'An old LSA was flooded on',
  'invariant.link-state.only-newer-installed.broken':
    '<n>{node}</n> flooded an LSA of <n>{origin}</n> that was not newer than its own copy.',
  'invariant.link-state.arrivals-apart': 'An LSA is replaced at most once a second',
  'invariant.link-state.arrivals-apart.violated': 'An LSA was replaced too soon',
  'invariant.link-state.arrivals-apart.broken':
    '<n>{node}</n> accepted a newer LSA from <n>{from}</n> only {apart} ms after the previous one. MinLSArrival requires 1000 ms.',
  'invariant.link-state.grows-older': 'An LSA is older after each link',
  'invariant.link-state.grows-older.violated': 'An LSA did not age on a link',
  'invariant.link-state.grows-older.broken':
    '<n>{node}</n> received an LSA of <n>{origin}</n> with age {age}. It would never be removed.',
  'invariant.link-state.awaits-acknowledgement': 'What is flooded is sent until acknowledged',
  'invariant.link-state.awaits-acknowledgement.violated': 'An unacknowledged LSA was given up',
  'invariant.link-state.awaits-acknowledgement.broken':
    '<n>{node}</n> flooded an LSA of <n>{origin}</n> to <n>{neighbour}</n> without awaiting an acknowledgement, so it would not resend a lost one.',
  'invariant.link-state.spf-waits': 'Dijkstra waits for further LSAs',
  'invariant.link-state.spf-waits.violated': 'Dijkstra ran without waiting',
  'invariant.link-state.spf-waits.broken':
    '<n>{node}</n> ran Dijkstra again after only {apart} ms, without the SPF delay.',
  'invariant.link-state.comes-to-rest': 'The network comes to rest',
  'invariant.link-state.comes-to-rest.violated': 'The network does not come to rest',
  'invariant.link-state.comes-to-rest.broken': 'Long after the last change, the routers are still exchanging updates.',
  'metric.hellos': 'Hellos sent',
  'metric.linkStateUpdates': 'Link State Updates sent',
  'metric.linkStateAcks': 'Link State Acknowledgments sent',
  'metric.spfRuns': 'Shortest-path runs',

  'ask.withdraw': 'Route around it (maintenance)',
  'ask.return': 'Route through it again',
  'setting.link-state.spfInitial': 'initial SPF delay',
  'setting.link-state.databaseExchange': 'database exchange',
  'setting.link-state.helloInterval': 'hello interval',
  'setting.link-state.deadInterval': 'dead interval',
  'setting.link-state.lateRouter': 'slow router',
  'setting.link-state.lateBy': 'extra delay of the slow router',
  'rule.flood-without-sequence': 'An LSA is flooded only if it is newer than the copy in the database',
  'rule.no-age': 'An LSA ages, and is removed after an hour without a refresh',
  'rule.no-min-ls-arrival': 'A newer LSA is dropped if it comes within a second of the last one',
  'rule.forward-before-acknowledged': 'An LSA is sent again until the neighbour has acknowledged it',
  'rule.spf-for-every-lsa': 'A short delay gathers several LSAs for one run of Dijkstra',

  'link-state.converged.sum':
    '<v>convergence</v> detection {notice} + flooding {tell} + SPF delay {wait} = <b>{time} ms</b>',
  'link-state.converged.notice': 'until a router announced a change',
  'link-state.converged.tell': 'until the last router to reroute heard of it',
  'link-state.converged.wait': 'until that router had its new routes',
} as const satisfies Captions<'link-state'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
