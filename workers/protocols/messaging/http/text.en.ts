import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English texts for HTTP page loads. */
export const texts = {
  'http.message.SETTINGS': 'Set-up',
  'http.message.GOAWAY': 'Closing notice',
  'http.message.WINDOW_UPDATE': 'Window update',
  'http.message.Data': 'Response',
  'http.message.POST': 'POST request',
  'http.message.GET': 'GET request',
  'http.look-up.sentence': '<n>{node}</n> wants a page from <b>{name}</b>, and first has to look up its IP address.',
  'http.unresolved.sentence':
    '<n>{node}</n> cannot load the page: the DNS lookup of <b>{name}</b> did not return the server’s address.',
  'http.get.sentence': '<n>{node}</n> requests <b>{path}</b> from <n>{server}</n>.',
  'http.get.why': '<v>connection</v>= <b>{connection}</b>',
  'http.get.sentence_post': '<n>{node}</n> posts an order to <n>{server}</n>: <b>{length}</b> bytes of {type}.',
  'http.get.why_post':
    '<v>Content-Length</v>= <b>{length}</b>: so <n>{server}</n> knows where the body ends; connection {connection}',
  'http.answer.sentence': '<n>{node}</n> begins to prepare the response for <b>{path}</b>.',
  'http.answer.why': '<v>connection</v>= <b>{connection}</b>',
  'http.answer.sentence_created': '<n>{node}</n> has stored the order, and its answer will be <b>201 Created</b>.',
  'http.answer.why_created': '<v>Location</v>= <b>{location}</b>: the address of the new order',
  'http.answer.sentence_refused':
    '<n>{node}</n> cannot take this order, and its answer will be <b>{status} {phrase}</b>.',
  'http.answer.why_refused':
    '<v>400</v>not valid JSON; <v>415</v>wrong content type; <v>422</v>no sku, or qty is not a positive integer',
  'http.read.sentence': '<n>{node}</n> can read more of the response for <b>{path}</b>.',
  'http.read.sentence_chunk':
    '<n>{node}</n> can read another chunk of <b>{path}</b>, and does not know how many will follow.',
  'http.read.sentence_kept': '<n>{node}</n> has received more of <b>{path}</b>, but its program does not read it yet.',
  'http.read.why': '<v>readable</v>= <b>{read}</b> of <b>{of}</b> bytes',
  'http.read.why_chunk': '<v>readable</v>= <b>{read}</b> {read:byte|bytes} so far',
  'http.made.sentence': '<n>{node}</n> has prepared its response for <b>{path}</b>.',
  'http.made.sentence_waits':
    '<n>{node}</n> has prepared its response for <b>{path}</b>, but has to send the one for <b>{before}</b> first.',
  'http.made.why': '<v>preparing took</v>= <b>{took}</b> ms',
  'http.made.why_waits': '<v>preparing took</v>= <b>{took}</b> ms; responses go in the order of the requests',
  'http.chunk.sentence':
    '<n>{node}</n> sends the next <b>{length}</b> {length:byte|bytes} of the response for <b>{path}</b> as a chunk.',
  'http.chunk.why': '<v>line before them</v>= <b>{digits}</b>, which is {length} in hexadecimal',
  'http.last-chunk.sentence': '<n>{node}</n> sends a chunk of length 0, which ends the response for <b>{path}</b>.',
  'http.last-chunk.why': '<v>in the trailer</v>= Server-Timing: make;dur=<b>{worked}</b>',
  'http.take.sentence': 'The program on <n>{node}</n> begins to read <b>{path}</b>.',
  'http.take.why': '<v>kept until now</v>= <b>{kept}</b> {kept:byte|bytes}',
  'http.update.sentence': '<n>{node}</n> has read part of <b>{path}</b>, and lets <n>{server}</n> send more of it.',
  'http.update.sentence_connection':
    '<n>{node}</n> has read some data, and lets <n>{server}</n> send more on the whole connection.',
  'http.update.why': '<v>WINDOW_UPDATE</v>= <b>{increment}</b> bytes',
  'http.room.sentence': '<n>{node}</n> may send more of <b>{path}</b>.',
  'http.room.sentence_connection': '<n>{node}</n> may send more on the whole connection.',
  'http.room.why': '<v>WINDOW_UPDATE</v>= <b>{increment}</b> bytes',
  'http.stop.sentence': '<n>{node}</n> has to stop sending <b>{path}</b>: the window of its stream is used up.',
  'http.stop.sentence_connection':
    '<n>{node}</n> cannot send <b>{path}</b>: the window of the whole connection is used up.',
  'http.stop.why':
    '<v>windows</v>= stream <b>{stream}</b>, connection <b>{connection}</b> {connection:byte|bytes}; still to send: {left}',
  'http.go-away.sentence':
    '<n>{node}</n> is shutting down: it will not process requests on streams above <b>{last}</b>.',
  'http.go-away.sentence_notice':
    '<n>{node}</n> announces that it will shut down, and asks the client to send no new requests.',
  'http.go-away.why': '<v>GOAWAY</v>= last stream <b>{last}</b>',
  'http.go-away.why_notice':
    '<v>GOAWAY</v>= last stream <b>{last}</b>, the highest possible: no request is refused yet',
  'http.told-away.sentence':
    '<n>{node}</n> sends <b>{again}</b> {again:request|requests} to another server: this one will not process {again:it|them}.',
  'http.told-away.sentence_all':
    '<n>{node}</n> sends every unanswered request to another server, whether or not this one processes it.',
  'http.told-away.sentence_notice':
    '<n>{node}</n> learns that the server will shut down: its next requests go to another one.',
  'http.told-away.sentence_none':
    '<n>{node}</n> learns that the server is shutting down. All its requests there will still be answered.',
  'http.told-away.sentence_alone':
    '<n>{node}</n> learns that the server is shutting down, and has no other one to ask.',
  'http.told-away.why': '<v>GOAWAY</v>= last stream <b>{last}</b>',
  'http.told-away.why_notice':
    '<v>GOAWAY</v>= last stream <b>{last}</b>, the highest possible: no request is refused yet',
  'http.ignore.sentence':
    '<n>{node}</n> ignores the request for <b>{path}</b>, which the client sent before it got the closing notice.',
  'http.ignore.why': '<v>stream</v>= <b>{stream}</b> > last stream {last}',
  'http.done.sentence': '<n>{node}</n> has received the whole response for <b>{path}</b>, {took} ms after its request.',
  'http.done.sentence_looked-up':
    '<n>{node}</n> has received the whole response for <b>{path}</b>, {took} ms after its DNS query.',
  'http.done.why': '<v>length</v>= <b>{of}</b> {of:byte|bytes}',
  'http.broken.sentence':
    'The connection to <n>{server}</n> has failed, and <n>{node}</n> requests <b>{path}</b> again.',
  'http.broken.sentence_given-up':
    'The connection to <n>{server}</n> has failed again, and <n>{node}</n> gives up on <b>{path}</b>.',
  'http.broken.why': '<v>discarded</v>= {read} {read:byte|bytes}; GET is idempotent, so a retry is safe',
  'http.broken.why_post': '<v>POST</v>is not idempotent: the retry can place the order twice',
  'http.broken.why_given-up': '<v>tries</v>= <b>2</b>: a failed retry is not retried automatically',
  'http.broken.sentence_certificate':
    'The request of <n>{node}</n> for <b>{path}</b> fails: a certificate was refused in the TLS handshake with <n>{server}</n>.',
  'http.broken.why_certificate': '<v>error</v>= <b>{error}</b>; a retry would fail in the same way',
  'http.broken.sentence_gone': '<n>{node}</n> gives up on <b>{path}</b>: <n>{server}</n> is shutting down.',
  'http.broken.why_gone': '<v>GOAWAY</v>allows no new streams, and there is no other server',
  'http.drop.sentence':
    '<n>{node}</n> drops its response for <b>{path}</b>: the connection to <n>{browser}</n> is closed.',
  'http.drop.why':
    '<v>not written</v>= <b>{left}</b> {left:byte|bytes}; a response needs the connection of its request',
  'http.done.sentence_created': '<n>{node}</n> learns after {took} ms that its order was accepted.',
  'http.done.why_created':
    '<v>{took} ms</v>= round trip {way} + {worked} to prepare the response; the order is <b>{location}</b>',
  'http.done.sentence_refused':
    '<n>{node}</n> learns after {took} ms that its order was refused: <b>{status} {phrase}</b>.',
  'http.done.why_refused':
    '<v>{took} ms</v>= round trip {way} + {worked} to prepare the response; a retry would fail again',
  'http.broken.sentence_unknown':
    'The connection to <n>{server}</n> is broken, and <n>{node}</n> does not know whether its order was accepted.',
  'http.broken.why_unknown': '<v>POST</v>is not retried automatically: that could place the order twice',
  'http.complete.sentence': '<n>{node}</n> has loaded the whole page, {took} ms after it began.',
  'http.complete.why': '<v>files</v>= <b>{files}</b>, the page included',
  'http.timer.write.next': '{node} writes the next piece',
  'http.timer.make.next': '{node} has prepared a response',
  'http.timer.find.next': '{node} finds the next file in the page',
  'http.timer.take.next': 'the program on {node} begins to read a file',
  'http.timer.away.next': '{node} sends a closing notice',
  'http.node.program': 'program',
  'http.says.files': 'responses: {done} of {of}',
  'http.says.leaves': 'shutting down',
  'http.says.answers': '{ready} of {of} ready to send',
  'role.server': 'server',
  'http.panel.answers': 'Responses in progress',
  'http.panel.window': 'window of the connection: {window}',
  'http.column.written': 'sent',
  'http.column.window': 'window',
  'http.panel.files': 'Files',
  'http.column.path': 'Path',
  'http.column.connection': 'connection',
  'http.column.read': 'readable',
  'http.column.of': 'bytes',
  'word.window = 0': 'window = 0',
  'http.activity.waits': 'waits for a connection',
  'http.activity.pauses': 'waits for data',
  'http.activity.works': 'readable',
  'http.activity.held': 'arrived, behind a gap',
  'http.activity.lost': 'data lost',
  'http.activity.stalled': 'gap {held} ms',
  'http.activity.failed': 'failed',
  'http.activity.refused': 'refused: {refusal}',
  'http.activity.queued': 'not sent yet',
  'http.activity.asked': 'requested',
  'http.activity.read': '{read} {read:byte|bytes}',
  'http.activity.done': 'done in {took} ms',
  'http.chart.read': 'Readable bytes of each file',
  'invariant.http.in-order': 'The bytes of each file arrive in order, and none is skipped',
  'invariant.http.in-order.violated': 'A file arrived out of order or in part',
  'invariant.http.in-order.broken':
    '<n>{node}</n> read byte {from} of {path}, but byte {expected} should have come next.',
  'invariant.http.answers-in-turn': 'With HTTP/1.1, the responses on a connection come in the order of the requests',
  'invariant.http.answers-in-turn.violated': 'Responses came out of order',
  'invariant.http.answers-in-turn.broken':
    '<n>{node}</n> received {path}, but the response for {expected} should have come first.',
  'invariant.http.whole': 'A chunked response counts as complete only with its chunk of length 0',
  'invariant.http.whole.violated': 'A response ended without its last chunk',
  'invariant.http.whole.broken':
    '<n>{node}</n> treated {path} as complete after {read} {read:byte|bytes}, without a last chunk.',
  'invariant.http.window-respected': 'Nobody sends more than the windows allow',
  'invariant.http.window-respected.violated': 'A window was exceeded',
  'invariant.http.window-respected.broken':
    'The data of {path} sent to <n>{node}</n> exceeded a flow-control window by {over} {over:byte|bytes}.',
  'invariant.http.answered-once': 'No request is answered by two servers',
  'invariant.http.answered-once.violated': 'Two servers answered one request',
  'invariant.http.answered-once.broken':
    '<n>{node}</n> answers the request for {path}, which <n>{before}</n> has already answered.',
  'rule.answers-as-ready': 'HTTP/1.1 responses go in the order of the requests',
  'rule.short-chunk-ends': 'Only a chunk of length 0 ends a chunked body',
  'rule.flow-control-ignored': 'An HTTP/2 server sends no more than the windows allow',
  'invariant.http.ordered-once': 'An order that was posted once is stored once',
  'invariant.http.ordered-once.violated': 'An order was stored twice',
  'invariant.http.ordered-once.broken': '<n>{node}</n> stored the same order a second time: {before} and {location}.',
  'rule.post-repeated': 'A POST is not retried automatically',
  'rule.all-asked-again': 'After a GOAWAY only requests above the last stream are sent again',
  'metric.pageCompleteMs': 'Page loaded (ms)',
  'setting.http.looksUp': 'DNS lookup first',
  'setting.http.version': 'HTTP version',
  'setting.http.connections': 'maximum connections (HTTP/2 always uses one)',
  'setting.http.fileBytes': 'bytes of the files',
  'setting.http.pageBytes': 'bytes of the page',
  'setting.http.posts': 'order to post (JSON)',
  'setting.http.postedAs': 'content type of the order',
  'setting.http.findInterval': 'time from one file to the next in the page',
  'setting.http.pipelined': 'pipelining',
  'setting.http.making': 'processing time per response',
  'setting.http.body': 'response body',
  'setting.http.body.length': 'Content-Length, known at once',
  'setting.http.body.chunked': 'chunked',
  'setting.http.body.buffered': 'buffered, then Content-Length',
  'setting.http.pieceInterval': 'time between two pieces of a response',
  'setting.http.streamWindow': 'window of each stream (bytes)',
  'setting.http.connectionWindow': 'window of the connection (bytes)',
  'setting.http.readAfter': 'the program reads each file after',
  'setting.http.goAwayAt': 'the server shuts down at (0: never)',
  'setting.http.goAwayNotice': 'notice before shutdown (0: none)',
  'setting.posts.{"sku":"tea","qty":2}.short': 'valid JSON',
  'setting.posts.{"sku":"tea,"qty":2}.short': 'broken JSON',
  'setting.connectionWindow.short': 'window {value}',
  'setting.version.short': 'HTTP/{value}',
  'setting.goAwayNotice.0.short': 'no notice',
  'setting.goAwayNotice.short': '{value} notice',
} as const satisfies Captions<'http'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
