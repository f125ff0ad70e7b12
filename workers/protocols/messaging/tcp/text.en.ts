import type { Captions } from '../../../core/model/presentation/texts.ts';

/** English texts for TCP. Bytes are counted from the start of each direction. */
export const texts = {
  'tcp.message.RST': 'Reset (RST)',
  'tcp.message.FIN': 'Close (FIN)',
  'tcp.message.SYN-ACK': 'Accept (SYN-ACK)',
  'tcp.message.SYN': 'Open (SYN)',
  'tcp.message.ACK': 'ACK',
  'tcp.message.Segment': 'Data',
  'tcp.connect.sentence': '<n>{node}</n> sends a SYN to open a connection to <n>{peer}</n>.',
  'tcp.connect.why': '<v>SYN</v> without data: nothing is sent before {peer} has answered',
  'tcp.connect-again.sentence': '<n>{node}</n> sends its SYN to <n>{peer}</n> again: there was no answer.',
  'tcp.connect-again.why': '<v>waited</v>= <b>{waited}</b> ms; next try in <b>{next}</b> ms',
  'tcp.accept.sentence': '<n>{node}</n> accepts the connection, and answers with SYN-ACK.',
  'tcp.accept.why': '<v>receive window</v>of {peer} = <b>{room}</b> bytes',
  'tcp.open.sentence': '<n>{node}</n> and <n>{peer}</n> have a TCP connection.',
  'tcp.open.why':
    '<v>round trip</v>= <b>{roundTrip}</b> ms; initial window <b>{window}</b> {window:segment|segments}; receive window of {peer} {room} bytes',
  'tcp.open.why_unmeasured':
    '<v>round trip</v>unknown, since the SYN was resent; initial window <b>{window}</b> {window:segment|segments}; receive window of {peer} {room} bytes',
  'tcp.refuse.sentence': '<n>{node}</n> accepts no connections, and answers <n>{peer}</n> with a reset (RST).',
  'tcp.refused.sentence': '<n>{node}</n> cannot connect to <n>{peer}</n>: the connection is refused.',
  'tcp.half-open.sentence':
    '<n>{peer}</n> still has a connection from before <n>{node}</n> restarted: <n>{node}</n> resets it.',
  'tcp.half-open.why': '{peer} acknowledges a number that {node} has not sent since its restart',
  'tcp.reset.sentence': '<n>{node}</n> loses its connection to <n>{peer}</n>: it is reset.',
  'tcp.give-up.sentence':
    '<n>{node}</n> aborts its connection to <n>{peer}</n> after too many attempts without an answer.',
  'tcp.give-up.why': '<v>tries</v>= <b>{tries}</b>, none of them answered',
  'tcp.send.sentence': '<n>{node}</n> sends data to <n>{peer}</n>: bytes {from} to {until}.',
  'tcp.send.sentence_byte': '<n>{node}</n> sends data to <n>{peer}</n>: byte {from}.',
  'tcp.send.why':
    '<v>segments</v>= <b>{segments}</b> with {bytes} {bytes:byte|bytes}; in flight <b>{flying}</b> ≤ window <b>{window}</b>',
  'tcp.small.sentence': '<n>{node}</n> holds back a small segment until the previous small one is acknowledged.',
  'tcp.small.why': '<v>bytes</v>= <b>{bytes}</b> < full segment = <b>{segment}</b> (Nagle’s algorithm)',
  'tcp.finish.sentence': '<n>{node}</n> has no more data, and sends FIN to <n>{peer}</n>.',
  'tcp.finish.why': '<v>bytes</v>= <b>{bytes}</b> in all; the FIN takes one sequence number',
  'tcp.close-again.sentence': '<n>{node}</n> sends its FIN again: no acknowledgement has come from <n>{peer}</n>.',
  'tcp.close-again.why': '<v>waited</v>= <b>{waited}</b> ms; next try in <b>{next}</b> ms',
  'tcp.closed.sentence': 'The connection between <n>{node}</n> and <n>{peer}</n> is closed in both directions.',
  'tcp.closed.why': '<n>{node}</n> sent <b>{sent}</b> {sent:byte|bytes}, and received <b>{received}</b>',
  'tcp.received.sentence': '<n>{node}</n> has everything up to byte {until}, in order.',
  'tcp.received.why': '<v>bytes</v>+ <b>{bytes}</b>',
  'tcp.read.sentence': 'The program on <n>{node}</n> reads “{text}”.',
  'tcp.read.why': '<v>bytes</v>{from} to {until}',
  'tcp.gap.sentence':
    '<n>{node}</n> buffers the out-of-order segment at byte {seq}, and reports that byte {missing} is still missing.',
  'tcp.gap.why':
    '<v>kept beyond the gap</v>= <b>{beyond}</b> {beyond:byte|bytes}, not readable yet; whole messages among them: <b>{messages}</b>',
  'tcp.gap-closed.sentence': 'The gap is filled: <n>{node}</n> can now read up to byte {until}.',
  'tcp.gap-closed.why':
    '<v>readable</v>= <b>{readable}</b> {readable:byte|bytes}, though only <b>{bytes}</b> arrived just now',
  'tcp.twice.sentence': '<n>{node}</n> already has the segment at byte {seq}, and discards the duplicate.',
  'tcp.twice.why': '<v>duplicate bytes</v>= <b>{bytes}</b>',
  'tcp.acknowledge-late.sentence': '<n>{node}</n> sends a delayed ACK: there was no outgoing data to carry it.',
  'tcp.acknowledge-late.why': '<v>waited</v>= <b>{waited}</b> ms, at most',
  'tcp.acknowledged.sentence':
    '<n>{peer}</n> has acknowledged up to byte {until}: the congestion window of <n>{node}</n> grows.',
  'tcp.acknowledged.why':
    '<v>window</v><b>{was}</b> → <b>{window}</b> segments: slow start, one more for each that is acknowledged',
  'tcp.acknowledged.sentence_room':
    '<n>{peer}</n> has acknowledged up to byte {until}. Its receive window limits how much <n>{node}</n> sends.',
  'tcp.acknowledged.why_room':
    '<v>receive window</v>= <b>{room}</b> bytes at {peer}; the congestion window of <b>{window}</b> segments would allow more',
  'tcp.acknowledged.sentence_unused': '<n>{peer}</n> has acknowledged up to byte {until}.',
  'tcp.acknowledged.why_unused':
    '<v>window</v>= <b>{window}</b> {window:segment|segments}: it was not full, so it does not grow',
  'tcp.acknowledged.sentence_fin': '<n>{peer}</n> has acknowledged the FIN of <n>{node}</n>, which sent no data.',
  'tcp.acknowledged.why_fin': '<v>ack</v>= <b>{ack}</b>: the SYN and the FIN take one sequence number each',
  'tcp.acknowledged.sentence_recovery':
    '<n>{peer}</n> has acknowledged up to byte {until}. <n>{node}</n> is still in loss recovery.',
  'tcp.acknowledged.why_recovery': '<v>window</v>= <b>{window}</b> segments: it does not grow during recovery',
  'tcp.acknowledged.sentence_threshold':
    '<n>{peer}</n> has acknowledged up to byte {until}: the slow start of <n>{node}</n> ends.',
  'tcp.acknowledged.why_threshold':
    '<v>window</v><b>{was}</b> → <b>{window}</b> segments: it has reached the threshold of <b>{threshold}</b>',
  'tcp.acknowledged-steadily.sentence':
    '<n>{peer}</n> has acknowledged up to byte {until}. <n>{node}</n> is in congestion avoidance.',
  'tcp.acknowledged-steadily.why':
    '<v>window</v><b>{was}</b> → <b>{window}</b> {window:segment|segments}: at or above the threshold of <b>{threshold}</b>, at most one more each round trip',
  'tcp.acknowledged-steadily.why_cubic':
    '<v>window</v><b>{was}</b> → <b>{window}</b> {window:segment|segments}: at or above the threshold of <b>{threshold}</b>, it follows CUBIC’s curve',
  'tcp.duplicate.sentence': '<n>{node}</n> gets a duplicate ACK: <n>{peer}</n> is still waiting for byte {ack}.',
  'tcp.duplicate.why_ignored': 'Slow start has begun again after a loss, so further duplicates change nothing',
  'tcp.duplicate.why':
    '<v>duplicates that count</v>= <b>{duplicates}</b>; at <b>{needed}</b>, byte {ack} counts as lost',
  'tcp.fast-retransmit.sentence':
    'After duplicate ACKs, <n>{node}</n> resends the segment at byte {seq} without waiting for its timer (fast retransmit).',
  'tcp.fast-retransmit.why':
    '<v>duplicates</v><b>{duplicates}</b> ≥ {needed}, so byte {seq} counts as lost; <v>window</v><b>{before}</b> / 2 = <b>{threshold}</b> segments; <v>bytes</v>{threshold} × {segment} = <b>{bytes}</b>',
  'tcp.late-is-lost.sentence':
    '<n>{node}</n> resends the segment at byte {seq}: it has been missing for longer than reordering can explain.',
  'tcp.late-is-lost.why': '<v>window</v><b>{window}</b> / 2 = <b>{threshold}</b> segments',
  'tcp.fast-retransmit.why_rounded':
    '<v>duplicates</v><b>{duplicates}</b> ≥ {needed}, so byte {seq} counts as lost; <v>window</v><b>{before}</b> → <b>{threshold}</b> segments: half, rounded down, and at least 2',
  'tcp.fast-retransmit.why_cubic':
    '<v>duplicates</v><b>{duplicates}</b> ≥ {needed}, so byte {seq} counts as lost; <v>window</v><b>{before}</b> → <b>{threshold}</b> segments: CUBIC keeps 70%, and at least 2',
  'tcp.fast-retransmit.why_tahoe':
    '<v>duplicates</v><b>{duplicates}</b> ≥ {needed}, so byte {seq} counts as lost; <v>window</v><b>{before}</b> → <b>1</b>: Tahoe begins slow start again, up to <b>{threshold}</b> segments',
  'tcp.late-is-lost.why_rounded':
    '<v>window</v><b>{window}</b> → <b>{threshold}</b> segments: half, rounded down, and at least 2',
  'tcp.late-is-lost.why_cubic':
    '<v>window</v><b>{window}</b> → <b>{threshold}</b> segments: CUBIC keeps 70%, and at least 2',
  'tcp.late-is-lost.why_tahoe':
    '<v>window</v><b>{window}</b> → <b>1</b>: Tahoe begins slow start again, up to <b>{threshold}</b> segments',
  'tcp.again.sentence': '<n>{node}</n> considers the segment at byte {seq} lost too, and retransmits it.',
  'tcp.again.why': '<v>in flight</v>= <b>{flying}</b> ≤ window <b>{window}</b>',
  'tcp.mended.sentence':
    '<n>{node}</n> leaves loss recovery: everything sent before the loss was noticed is acknowledged.',
  'tcp.mended.why': '<v>window</v>= <b>{window}</b> {window:segment|segments}; slow start threshold <b>{threshold}</b>',
  'tcp.undo.sentence': '<n>{node}</n> takes its retransmission for needless, and restores its congestion window.',
  'tcp.undo.why':
    '<v>window</v>= <b>{window}</b> {window:segment|segments}; the ACK echoes a timestamp from before the retransmission',
  'tcp.timeout.sentence':
    'The retransmission timer of <n>{node}</n> expires: it resends from byte {seq}, with a window of one segment.',
  'tcp.timeout.why':
    '<v>waited</v>= <b>{waited}</b> ms; <v>window</v><b>{window}</b> → <b>1</b>; next timeout <b>{next}</b> ms (it doubles, up to 120 s)',
  'tcp.tail-probe.sentence':
    '<n>{node}</n> sends its last segment again, to find out whether any were lost (tail loss probe).',
  'tcp.tail-probe.sentence_new':
    '<n>{node}</n> sends one more segment, to find out whether any were lost (tail loss probe).',
  'tcp.tail-probe.why': '<v>round trip</v>= <b>{roundTrip}</b> ms; no ACK for about two of them, or until the timeout',
  'tcp.window-closed.sentence':
    'The receive window of <n>{peer}</n> is zero or too small for the next segment, so <n>{node}</n> stops sending.',
  'tcp.window-closed.why': '<v>waiting</v>= <b>{left}</b> {left:byte|bytes}',
  'tcp.window-probe.sentence':
    '<n>{node}</n> probes the receive window of <n>{peer}</n>, in case a window update was lost.',
  'tcp.window-probe.why':
    '<v>waited</v>= <b>{waited}</b> ms; next probe in <b>{next}</b> ms; unsent: <b>{left}</b> {left:byte|bytes}',
  'tcp.window-opens.sentence': 'The receive window of <n>{peer}</n> opens, and <n>{node}</n> resumes sending.',
  'tcp.window-opens.why': '<v>receive window</v>= <b>{room}</b> bytes',
  'tcp.window.sentence':
    'The congestion window of <n>{node}</n> for its connection to <n>{peer}</n> is now <b>{window}</b> {window:segment|segments}.',
  'tcp.window.why': '<v>slow start</v> up to <b>{threshold}</b> segments',
  'tcp.window.why_open': '<v>slow start</v> until the first loss',

  'tcp.timer.patience.next': 'the retransmission or probe timer of {node} expires',
  'tcp.timer.acknowledge.next': '{node} sends a delayed ACK',
  'tcp.timer.wait.next': '{node} forgets a connection that is closed',
  'tcp.timer.wait.sentence': '<n>{node}</n> forgets a connection that is closed: its TIME-WAIT is over.',
  'tcp.timer.write.next': 'the program on {node} writes its next bytes',
  'tcp.timer.read.next': 'the program on {node} begins to read',

  'tcp.about-fields':
    'The simulation’s own view, before any encryption. Here every server has port 80; on the wire, its protocol’s usual one.',
  'invariant.tcp.read-as-written': 'Programs read what was written: in order, once, unchanged',
  'invariant.tcp.read-as-written.violated': 'TCP delivered other bytes than were sent',
  'invariant.tcp.read-as-written.broken': 'What <n>{node}</n> read differs from what <n>{peer}</n> wrote.',
  'invariant.tcp.acknowledged-arrived': 'Nothing is acknowledged that did not arrive',
  'invariant.tcp.acknowledged-arrived.violated': 'Missing data was acknowledged',
  'invariant.tcp.acknowledged-arrived.broken':
    '<n>{node}</n> acknowledged all bytes before {ack}, but byte {missing} from <n>{peer}</n> has not arrived.',
  'invariant.tcp.window-respected': 'Nothing is sent for which the receiver has no room',
  'invariant.tcp.window-respected.violated': 'The receiver’s window was exceeded',
  'invariant.tcp.window-respected.broken':
    '<n>{node}</n> sent byte {until}, but <n>{peer}</n> has room only for bytes before {room}.',

  'tcp.panel.connection': 'Connection to {peer}',
  'tcp.panel.connections': 'Connections',
  'tcp.field.phase': 'State',
  'word.congestion-window': 'congestion window',
  'tcp.field.window': 'Congestion window (segments)',
  'tcp.field.threshold': 'Slow start threshold (segments)',
  'tcp.field.room': 'Peer’s receive window (bytes)',
  'tcp.field.flying': 'In flight (segments)',
  'tcp.field.acknowledged': 'Acknowledged up to byte',
  'tcp.field.waiting': 'Not sent yet (bytes)',
  'tcp.field.received': 'Received in order up to byte',
  'tcp.field.beyond': 'Kept beyond a gap (bytes)',
  'tcp.field.round-trip': 'Round trip, smoothed',
  'tcp.field.rate': 'Window ÷ round trip',
  'tcp.field.waits-for': 'Waits for',
  'tcp.patience.retransmit': 'an ACK',
  'tcp.patience.tail': 'the last ACKs',
  'tcp.patience.reorder': 'a late segment',
  'tcp.patience.persist': 'room at the receiver',
  'tcp.column.peer': 'Peer',
  'tcp.column.state': 'State',
  'tcp.column.window': 'Window',
  'tcp.column.flying': 'In flight',
  'tcp.column.waiting': 'Not sent yet',

  'tcp.chart.waited': 'How long TCP waited before its last timeout',
  'tcp.chart.timeout': 'timeout: no ACK for {waited} ms',
  'tcp.chart.duplicates': 'duplicate ACKs',
  'tcp.role.client': 'client',
  'tcp.role.server': 'server',
  'tcp.wait.gap': 'the program waits for the gap',
  'tcp.chart.window': 'Congestion window (segments)',

  'setting.tcp.bytes': 'bytes to send',
  'setting.tcp.text': 'text to send',
  'setting.tcp.writeBytes': 'bytes per write',
  'setting.tcp.writeInterval': 'time between writes',
  'setting.tcp.readAfter': 'receiver reads after',
  'setting.tcp.carries': 'protocols that travel over TCP',
  'setting.tcp.refusing': 'nodes that refuse connections',
  'setting.tcp.initialWindow': 'initial window (segments)',
  'setting.tcp.congestionControl': 'congestion control',
  'setting.tcp.congestionControl.reno': 'Reno',
  'setting.tcp.congestionControl.cubic': 'CUBIC',
  'setting.tcp.congestionControl.tahoe': 'Tahoe',
  'setting.tcp.initialThreshold': 'initial slow start threshold (segments, 0: none)',
  'setting.tcp.sack': 'selective acknowledgements',
  'setting.tcp.nagle': 'Nagle’s algorithm',
  'setting.tcp.delayedAck': 'longest delay of an acknowledgement',
  'setting.tcp.timeoutMin': 'shortest retransmission timeout',
  'setting.tcp.receiveBuffer': 'receive buffer (bytes)',
  'setting.tcp.segmentBytes': 'segment size (MSS, bytes)',
  'setting.tcp.lose': 'data segments to lose',
  'rule.read-beyond-gap': 'A program reads nothing beyond a gap',
  'rule.acknowledge-beyond-gap': 'A cumulative ACK does not reach beyond a gap',
  'rule.sequence-numbers-repeated': 'After a restart, connections begin with other sequence numbers than before',
  'tcp.node.host': 'host',
} as const satisfies Captions<'tcp'>;
