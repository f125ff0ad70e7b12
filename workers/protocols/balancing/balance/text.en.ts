import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for clients, balancers and servers. */
export const texts = {
  'balance.node.client': 'client',
  'balance.node.balancer': 'balancer',
  'balance.node.server': 'server',
  'balance.message.Response.refused': 'error',
  'balance.message.Reset': 'connection reset',
  'balance.message.HealthReply': 'health answer',
  'balance.message.Request': 'request',
  'balance.message.Response': 'response',
  'balance.message.HealthCheck': 'health check',
  'balance.arrive.sentence': '<n>{client}</n> sends request <b>{request}</b> to <n>{to}</n>.',
  'balance.arrive.why': '<v>work to do</v>= <b>{work}</b> ms; key <b>{key}</b>',
  'balance.forgotten.sentence': '<n>{client}</n> has restarted and lost track of its outstanding requests.',
  'balance.forgotten.why': '<v>requests</v>= <b>{requests}</b> without an answer',
  'balance.done.sentence': '<n>{client}</n> received the answer to request <b>{request}</b> from <n>{target}</n>.',
  'balance.done.why': '<v>took</v>= <b>{took}</b> ms; attempt <b>{attempt}</b>',
  'balance.fail.sentence': 'Request <b>{request}</b> from <n>{client}</n> has failed.',
  'balance.fail.sentence_overload':
    'Request <b>{request}</b> from <n>{client}</n> has failed: a queue was full, or no server could serve it.',
  'balance.fail.sentence_error':
    'Request <b>{request}</b> from <n>{client}</n> has failed: a server answered with an error, or the connection to it failed.',
  'balance.fail.sentence_rate-limit':
    'Request <b>{request}</b> from <n>{client}</n> has failed: the rate limit was exceeded.',
  'balance.fail.sentence_timeout':
    'Request <b>{request}</b> from <n>{client}</n> has failed: the balancer timed out waiting for the server.',
  'balance.fail.sentence_unanswered': '<n>{client}</n> gives up on request <b>{request}</b>: no answer came in time.',
  'balance.fail.why': '<v>status</v>= <b>{status}</b> after <b>{took}</b> ms',
  'balance.fail.why_unanswered': '<v>waited</v>= <b>{took}</b> ms, the timeout of the client',
  'balance.late.sentence': '<n>{node}</n> ignores a late answer to request <b>{request}</b> from <n>{client}</n>.',
  'balance.pick.sentence': '<n>{node}</n> chooses <n>{target}</n> for request <b>{request}</b> from <n>{client}</n>.',
  'balance.pick.sentence_sticky':
    '<n>{node}</n> chooses <n>{target}</n> again for request <b>{request}</b> from <n>{client}</n>: its session is sticky.',
  'balance.pick.why': '<v>choice</v> {arithmetic}',
  'balance.pick.why_sticky': '<v>session</v>= {arithmetic}',
  'balance.panic.sentence':
    '<n>{node}</n> is in panic mode: too few servers are healthy, so it uses the unhealthy ones as well.',
  'balance.panic.why': '<v>healthy</v>= fewer than <b>{threshold}</b>% of the servers',
  'balance.nobody.sentence': '<n>{node}</n> has no server available for request <b>{request}</b> from <n>{client}</n>.',
  'balance.nobody.why':
    '<v>unavailable</v>= <b>{out}</b> of <b>{servers}</b> servers; panic threshold <b>{threshold}</b>%',
  'balance.wait.sentence':
    'Request <b>{request}</b> from <n>{client}</n> waits at <n>{node}</n>, which has reached its concurrency limit.',
  'balance.wait.why': '<v>in flight</v>= <b>{underway}</b>, the limit; waiting <b>{waiting}</b>',
  'balance.overflow.sentence':
    '<n>{node}</n> refuses request <b>{request}</b> from <n>{client}</n>: it is at its concurrency limit and its queue is full.',
  'balance.overflow.why': '<v>in flight</v>= <b>{underway}</b>, waiting <b>{waiting}</b>: both at their limit',
  'balance.scale.sentence': '<n>{node}</n> changes the number of servers from <b>{from}</b> to <b>{to}</b>.',
  'balance.scale.why':
    '<v>needed</v>= ⌈{requests} {requests:request|requests} / {seconds} s / {target} per server⌉ = <b>{wanted}</b>; allowed now: {least} to {most}',
  'balance.scale.why_limits': '<v>needed</v>= the current number; allowed now: {least} to {most}',
  'balance.ready.sentence': '<n>{target}</n> has started, so <n>{node}</n> sends requests to it from now on.',
  'balance.ready.why': '<v>started</v>= <b>{ready}</b> {ready:server|servers}, was {was}',
  'balance.limit.sentence':
    '<n>{node}</n> refuses request <b>{request}</b> from <n>{client}</n>: the rate limit is exceeded.',
  'balance.limit.why': '<v>limit</v>= <b>{limit}</b> {limit:request|requests} per second; the token bucket is empty',
  'balance.abandoned.sentence':
    '<n>{client}</n> no longer waits for request <b>{request}</b>, so <n>{node}</n> frees its place at <n>{target}</n>.',
  'balance.timeout.sentence':
    '<n>{node}</n> stops waiting for <n>{target}</n> to answer request <b>{request}</b> from <n>{client}</n>.',
  'balance.timeout.why':
    '<v>waited</v>= <b>{waited}</b> ms, attempt <b>{attempt}</b>; the server is not told, and may still work on it',
  'balance.retry.sentence':
    '<n>{node}</n> will retry request <b>{request}</b> from <n>{client}</n>: it failed at <n>{target}</n>.',
  'balance.retry.why':
    '<v>attempt</v>= <b>{attempt}</b> of <b>{attempts}</b>, in <b>{delay}</b> ms; retries <b>{retries}</b>, allowed <b>{allowed}</b>',
  'balance.budget.sentence':
    '<n>{node}</n> does not retry request <b>{request}</b> from <n>{client}</n>: the retry budget is used up.',
  'balance.budget.why': '<v>retries</v>= <b>{retries}</b> under way; a new one starts only below <b>{allowed}</b>',
  'balance.bad.sentence': 'Request <b>{request}</b> from <n>{client}</n> failed at <n>{target}</n>.',
  'balance.bad.why': '<v>status</v>= <b>{status}</b>',
  'balance.reply.sentence': '<n>{node}</n> passes the answer to request <b>{request}</b> on to <n>{client}</n>.',
  'balance.reply.sentence_failed': '<n>{node}</n> tells <n>{client}</n> that request <b>{request}</b> has failed.',
  'balance.reply.why': '<v>status</v>= <b>{status}</b>; attempt <b>{attempt}</b>',
  'balance.down.sentence': '<n>{node}</n> marks <n>{target}</n> as down: it did not answer its health checks in time.',
  'balance.down.why': '<v>failures</v>= <b>{failures}</b> in a row',
  'balance.up.sentence': '<n>{node}</n> marks <n>{target}</n> as healthy again: it answers its health checks.',
  'balance.up.why': '<v>answers</v>= <b>{answers}</b> in a row',
  'balance.pick.sentence_same':
    '<n>{node}</n> sends request <b>{request}</b> from <n>{client}</n> to <n>{target}</n> again: the retry stays at its server.',
  'balance.pick.why_same': '<v>attempt</v>= <b>{attempt}</b>',
  'balance.pick.sentence_queued':
    '<n>{target}</n> has room, so <n>{node}</n> sends it request <b>{request}</b> from <n>{client}</n>, the oldest that may go there.',
  'balance.pick.why_queued': '<v>attempt</v>= <b>{attempt}</b>',
  'balance.nobody.why_plain':
    '<v>unavailable</v>= <b>{out}</b> of <b>{servers}</b> servers: down, full or already tried',
  'balance.retry.sentence_refused':
    '<n>{target}</n> refused the connection, so <n>{node}</n> will retry request <b>{request}</b> from <n>{client}</n>.',
  'balance.retry.sentence_connect-timeout':
    'The connection to <n>{target}</n> did not open in time, so <n>{node}</n> will retry request <b>{request}</b> from <n>{client}</n>.',
  'balance.retry.sentence_reset':
    'The connection to <n>{target}</n> broke before the answer, so <n>{node}</n> will retry request <b>{request}</b> from <n>{client}</n>.',
  'balance.retry.sentence_timeout':
    '<n>{target}</n> did not answer in time, so <n>{node}</n> will retry request <b>{request}</b> from <n>{client}</n>.',
  'balance.retry.sentence_status':
    '<n>{target}</n> answered with status <b>{status}</b>, so <n>{node}</n> will retry request <b>{request}</b> from <n>{client}</n>.',
  'balance.final.sentence':
    '<n>{node}</n> does not retry request <b>{request}</b> from <n>{client}</n>, which failed at <n>{target}</n>.',
  'balance.final.sentence_attempts':
    '<n>{node}</n> does not retry request <b>{request}</b> from <n>{client}</n>, which failed at <n>{target}</n>: all <b>{attempts}</b> attempts are used up.',
  'balance.final.sentence_failure':
    '<n>{node}</n> does not retry request <b>{request}</b> from <n>{client}</n>, which failed at <n>{target}</n>: it is not set to retry this kind of failure.',
  'balance.final.sentence_write':
    '<n>{node}</n> does not retry request <b>{request}</b> from <n>{client}</n>: it is a write, and <n>{target}</n> may have carried it out.',
  'balance.final.sentence_time':
    '<n>{node}</n> does not retry request <b>{request}</b> from <n>{client}</n>, which failed at <n>{target}</n>: the time for retries is over.',
  'balance.final.why': '<v>status</v>= <b>{status}</b>',
  'balance.connect.sentence':
    '<n>{node}</n> tries to connect to <n>{target}</n> for request <b>{request}</b> from <n>{client}</n>, and gets no answer.',
  'balance.connect.why': '<v>connect timeout</v>= <b>{seconds}</b> s',
  'balance.backlog.sentence':
    'No available server has room, so request <b>{request}</b> from <n>{client}</n> waits at <n>{node}</n>.',
  'balance.backlog.sentence_server':
    '<n>{target}</n> is at its limit, so request <b>{request}</b> from <n>{client}</n> waits for it at <n>{node}</n>.',
  'balance.backlog.why': '<v>waiting</v>= <b>{waiting}</b>, this one included',
  'balance.expire.sentence':
    '<n>{node}</n> gives up on request <b>{request}</b> from <n>{client}</n>: no server had room for it in time.',
  'balance.expire.why': '<v>waited</v>= <b>{waited}</b> ms, the queue timeout',
  'balance.suspend.sentence':
    '<n>{node}</n> sends nothing to <n>{target}</n> for a while: too many attempts have failed there.',
  'balance.suspend.sentence_trial':
    '<n>{node}</n> tries <n>{target}</n> with one request, and holds back the others until that succeeds.',
  'balance.suspend.why':
    '<v>failures</v>= <b>{fails}</b>, the limit is <b>{allowed}</b>; left out for <b>{seconds}</b> s',
  'balance.resume.sentence': '<n>{node}</n> may choose <n>{target}</n> again: its fail timeout is over.',
  'balance.resume.sentence_answered':
    '<n>{target}</n> has answered, so <n>{node}</n> takes it back and forgets its failures.',
  'balance.resume.why': '<v>failures</v>= <b>{fails}</b> counted',
  'balance.bad.sentence_refused':
    '<n>{target}</n> refused the connection for request <b>{request}</b> from <n>{client}</n>.',
  'balance.bad.sentence_connect-timeout':
    'The connection to <n>{target}</n> for request <b>{request}</b> from <n>{client}</n> did not open in time.',
  'balance.bad.sentence_reset':
    'The connection to <n>{target}</n> broke before the answer to request <b>{request}</b> from <n>{client}</n>.',
  'balance.down.sentence_first':
    '<n>{node}</n> marks <n>{target}</n> as down at once: it has failed its first health check.',
  'balance.eject.sentence':
    '<n>{node}</n> ejects <n>{target}</n> from the pool for a while, after <b>{errors}</b> errors in a row.',
  'balance.eject.why': '<v>ejected for</v>= at least <b>{seconds}</b> s; ejections counted <b>{times}</b>',
  'balance.spare.sentence':
    '<n>{node}</n> does not eject <n>{target}</n>, although it keeps failing: that would exceed the limit on ejected servers.',
  'balance.spare.why': '<v>would be out</v>= <b>{out}</b> of <b>{servers}</b>, more than the <b>{most}</b>% allowed',
  'balance.return.sentence': '<n>{node}</n> returns <n>{target}</n> to the pool: its ejection time is over.',
  'balance.return.why': '<v>next ejection</v>= at least <b>{next}</b> s, if it fails again soon',
  'balance.readmit.sentence': '<n>{target}</n> passed a health check, so <n>{node}</n> ends its ejection early.',
  'balance.readmit.why': '<v>next ejection</v>= at least <b>{next}</b> s, if it fails again soon',
  'balance.queue.sentence': 'Request <b>{request}</b> from <n>{client}</n> joins the queue of <n>{node}</n>.',
  'balance.queue.why': '<v>waiting</v>= <b>{waiting}</b>, this one included',
  'balance.check.sentence': 'A health check joins the queue of <n>{node}</n>.',
  'balance.check.why': '<v>waiting</v>= <b>{waiting}</b>, this one included',
  'balance.checked.sentence': '<n>{node}</n> starts working on a health check.',
  'balance.checked.why': '<v>waited</v>= <b>{waited}</b> ms',
  'balance.serve.sentence': '<n>{node}</n> starts working on request <b>{request}</b> from <n>{client}</n>.',
  'balance.serve.why': '<v>waited behind others</v>= <b>{waited}</b> ms, takes <b>{takes}</b> ms',
  'balance.served.sentence': '<n>{node}</n> has finished request <b>{request}</b> from <n>{client}</n>.',
  'balance.served.why': '<v>waited behind others</v>= <b>{waited}</b> ms, took <b>{busy}</b> ms',
  'balance.served.soon': '{node} finishes a request',
  'balance.refuse.sentence': '<n>{node}</n> refuses request <b>{request}</b> from <n>{client}</n>: its queue is full.',
  'balance.refuse.why': '<v>waiting</v>= <b>{waiting}</b>, the limit',
  'balance.error.sentence':
    '<n>{node}</n> answers request <b>{request}</b> from <n>{client}</n> with an error at once.',
  'balance.error.why': '<v>status</v>= <b>500</b>, no work done',
  'balance.timer.next.next': '{node} sends its next request',
  'balance.timer.timeout.next': '{node} gives up on requests that are overdue',
  'balance.timer.retry.next': '{node} sends a request again',
  'balance.timer.health.next': '{node} checks the health of the servers',
  'balance.timer.sweep.next': '{node} checks which ejections are over',
  'balance.timer.sweep.sentence': '<n>{node}</n> looks for ejections that are over, and finds none.',
  'balance.timer.scale.next': '{node} works out how many servers are needed',
  'balance.timer.scale.sentence': '<n>{node}</n> measures the load, and keeps the number of servers.',
  'balance.timer.boot.next': 'a new server of {node} is ready',
  'balance.timer.backlog.next': '{node} gives up on requests that have waited too long',
  'balance.timer.check.next': '{node} begins or ends a server’s health check',
  'balance.timer.resume.next': '{node} may try a failed server again',
  'balance.timer.connect.next': '{node} tries to connect again, or gives up',
  'balance.timer.done.next': '{node} finishes a piece of work',
  'balance.timer.done.sentence': '<n>{node}</n> answers a health check.',
  'balance.says.failing': 'fails',
  'balance.says.panic': 'panic mode',
  'balance.says.waiting': '{waiting} waiting',
  'balance.panel.servers': 'Servers',
  'balance.panel.underway': 'In flight',
  'balance.panel.line': 'Queue',
  'balance.panel.requests': 'Requests',
  'balance.column.server': 'server',
  'balance.panicked': '✗, panic',
  'balance.column.state': 'available',
  'balance.column.weight': 'weight',
  'balance.column.active': 'in flight',
  'balance.column.queue': 'last known queue',
  'balance.column.latency': 'peak EWMA (ms)',
  'balance.column.share': 'share',
  'balance.column.place': 'place',
  'balance.column.client': 'client',
  'balance.column.request': 'request',
  'balance.column.attempt': 'attempt',
  'balance.column.work': 'work (ms)',
  'balance.field.underway': 'in flight',
  'balance.field.again': 'to be sent again',
  'balance.field.waiting': 'waiting to be sent',
  'balance.field.ready': 'servers ready',
  'balance.field.starting': 'servers starting',
  'balance.field.begun': 'begun',
  'balance.field.pending': 'waiting for an answer',
  'balance.field.done': 'answered',
  'balance.field.failed': 'failed',
  'invariant.balance.conservation': 'No request goes uncounted: arrived = done + dropped + in the system',
  'invariant.balance.conservation.violated': 'A request went uncounted',
  'invariant.balance.conservation.broken':
    'The requests do not add up: {arrived} arrived, {done} done, {dropped} dropped, {inSystem} in the system.',
  'invariant.balance.active-counts': 'A balancer’s count of requests in flight at each server is correct',
  'invariant.balance.active-counts.violated': 'A balancer miscounted its requests',
  'invariant.balance.active-counts.broken':
    '<n>{node}</n> counts {active} {active:request|requests} in flight at the server with index {server}, but there are {counted}.',
  'invariant.balance.retry-budget': 'Retries stay within their budget',
  'invariant.balance.retry-budget.violated': 'Retries exceeded their budget',
  'invariant.balance.retry-budget.broken': '<n>{node}</n> has {retries} retries in flight; {allowed} are allowed.',
  'invariant.balance.outlier-ejected':
    'With outlier detection, a server that keeps failing is ejected, unless too many would be out',
  'invariant.balance.outlier-ejected.violated': 'A failing server was not ejected',
  'invariant.balance.outlier-ejected.broken':
    '<n>{node}</n> goes on sending to <n>{target}</n> after {errors} {errors:error|errors} in a row; the limit is {limit}.',
  'invariant.balance.ring-monotone': 'On a ring, a key moves only away from a server that left or to one that joined',
  'invariant.balance.ring-monotone.violated': 'A key moved without need',
  'invariant.balance.ring-monotone.broken':
    '<n>{node}</n> moved the key {key} to <n>{target}</n> (index {server}), although its previous server (index {was}) was still available.',
  'metric.requestsArrived': 'Requests arrived',
  'metric.requestsDone': 'Requests answered',
  'metric.requestsDropped': 'Requests dropped',
  'metric.requestsInSystem': 'Requests in the system',
  'metric.droppedTimeout': 'Requests timed out',
  'metric.droppedError': 'Requests ended by an error',
  'metric.droppedOverload': 'Requests refused for overload',
  'metric.droppedRateLimit': 'Requests refused by a rate limit',
  'metric.requestRetries': 'Retries of failed calls',
  'metric.throughputPerS': 'Throughput (requests per second)',
  'metric.requestsInSystemMean': 'Mean requests in the system',
  'metric.latencyMeanMs': 'Mean latency (ms)',
  'metric.latencyP50Ms': 'Median latency (ms)',
  'metric.latencyP90Ms': '90th percentile of latency (ms)',
  'metric.latencyP99Ms': '99th percentile of latency (ms)',
  'metric.waitMeanMs': 'Mean wait (ms)',
  'metric.waitMeanMs.scope': 'of those served',
  'metric.waitMeanMs.how': 'From a request’s arrival at a server until a worker begins it, since the start. ',
  'metric.utilisation': 'Utilisation of the servers, up to the last request',
  'metric.fairnessOfRequests': 'Fairness (Jain’s index of requests per server)',
  'metric.keysMoved': 'Keys that moved to another server',
  'balance.chart.waiting': 'Waiting at each server (peaks)',
  'balance.chart.latency': 'Delay by percentile',
  'balance.chart.shares': 'Share of requests so far',
  'balance.chart.throughput': 'Requests a second, in steps of {step} ms',
  'balance.chart.in-flight': 'Unanswered requests (peaks)',
  'balance.line.arrived': 'arrived',
  'balance.line.done': 'answered',
  'balance.line.dropped': 'dropped',
  'balance.line.in-flight': 'unanswered',
  'balance.warning.overloaded': '<n>{node}</n> is overloaded',
  'balance.warning.others': '{count} more',
  'invariant.balance.littles-law': 'Little’s law holds on every window: L = λW',
  'invariant.balance.littles-law.violated': 'Little’s law failed',
  'invariant.balance.littles-law.broken':
    'Over {requests} requests in {seconds} s, the mean number in the system was L = {inSystem}, but λW = {product}.',
  'invariant.balance.weighted-counts': 'A weighted round-robin gives each server its exact share over a cycle',
  'invariant.balance.weighted-counts.violated': 'A server missed its share',
  'invariant.balance.weighted-counts.broken':
    '<n>{node}</n> chose <n>{target}</n> {counted} {counted:time|times} in a cycle of {picks}; by its weight it should be {expected}.',
  'invariant.balance.maglev-steady': 'Maglev moves few keys beyond those that have to move',
  'invariant.balance.maglev-steady.violated': 'Maglev moved too many keys',
  'invariant.balance.maglev-steady.broken':
    '<n>{node}</n> has moved {moved} of {keys} keys between servers that were neither added nor removed, the last one to <n>{target}</n>.',
  'balance.pick.both': 'Request <b>{request}</b> from <n>{client}</n> has reached <n>{node}</n>.',
  'balance.pick.each.round-robin': '{run} takes <n>{target}</n>, which is next in turn.',
  'balance.pick.each.random': '{run} picks <n>{target}</n> at random.',
  'balance.pick.each.weighted-random': '{run} picks <n>{target}</n> at random, by weight.',
  'balance.pick.each.least-connections':
    '{run} takes <n>{target}</n>: no available server has fewer requests in flight for its weight.',
  'balance.pick.each.weighted-least-connections': '{run} takes <n>{target}</n>: no available server has a lower load.',
  'balance.pick.each.peak-ewma':
    '{run} samples <n>{target}</n> and <n>{others}</n>, and takes <n>{target}</n>: it is expected to answer no later.',
  'balance.pick.each.peak-ewma.alone': '{run} has only <n>{target}</n> to choose from.',
  'balance.pick.each.power-of-two':
    '{run} samples <n>{target}</n> and <n>{others}</n>, and takes <n>{target}</n>: its load is no higher.',
  'balance.pick.each.power-of-two.alone': '{run} samples only <n>{target}</n>.',
  'balance.pick.each.shortest-queue': '{run} takes <n>{target}</n>: no available server last reported a shorter queue.',
  'balance.pick.each.source-hash': '{run} takes <n>{target}</n> by the key’s hash.',
  'balance.pick.each.ring-hash': '{run} takes <n>{target}</n>, the first eligible server after the key.',
  'balance.pick.each.maglev': '{run} takes <n>{target}</n>, the key’s entry in the lookup table.',
  'balance.pick.each.wrr': '{run} takes <n>{target}</n>, which is next in its weighted rotation.',
  'balance.pick.each.interleaved-wrr': '{run} takes <n>{target}</n>, which is next in its weighted rotation.',
  'balance.pick.each.smooth-wrr': '{run} takes <n>{target}</n>, which is next in its weighted rotation.',
  'balance.pick.each.edf': '{run} takes <n>{target}</n>, which is next in its weighted rotation.',
  'balance.pick.each.fast-wrr': '{run} takes <n>{target}</n>, which is next in its weighted rotation.',
  'balance.pick.each.static-rr': '{run} takes <n>{target}</n>, which is next in its weighted rotation.',
  'balance.pick.each.leastconn': '{run} takes <n>{target}</n>: no available server has a lower load.',
  'balance.pick.each.first': '{run} takes <n>{target}</n>, the first server with room.',
  'balance.pick.each.rehash': '{run} takes <n>{target}</n> by the key’s hash.',
  'balance.pick.each.same': '{run} tries <n>{target}</n> again.',
  'balance.pick.each.queued': '{run} takes <n>{target}</n>, which has room again.',
  'balance.pick.each.sticky': '{run} takes <n>{target}</n> again, because sessions are sticky.',
  'balance.chart.pool': 'Servers, wanted and started',
  'balance.line.wanted': 'wanted',
  'balance.line.ready': 'started',
  'metric.latencyLatelyP50Ms': 'Recent delay p50 (ms)',
  'metric.latencyLatelyP99Ms': 'Recent delay p99 (ms)',
  'metric.failedLatelyPercent': 'Recently failed or overdue (%)',
  'metric.requestsWaiting': 'Requests read and queued',
  'metric.requestsWaitingMean': 'Requests read and queued, on average since the first one waited',
  'metric.requestsLostWithServer': 'In the system, but lost when a server crashed',
  'rule.errors-ignored': 'Errors in a row eject a server',
  'rule.no-retry-budget': 'Retries are limited to a share of the requests in flight',
  'rule.hash-modulo-n': 'A key moves only to a server that is new, or off one that is gone',
  'balance.counted_one': '{shown} request',
  'balance.counted_other': '{shown} requests',
  'balance.counted.both': 'A {a}, B {b} {b:request|requests}',
  'balance.tab.latency': 'Delay',
  'balance.tab.waiting': 'Queues',
  'balance.tab.shares': 'Shares',
  'balance.turns.credit': 'credit + weight',
  'balance.turns.pays': '{node} has most, and pays the sum of the weights: {sum}',
  'balance.turns.rule': '{sum}',
  'balance.turns.speed': '{time} ms each',
  'balance.turns.out': 'left out',
} as const satisfies Captions<'balance'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
