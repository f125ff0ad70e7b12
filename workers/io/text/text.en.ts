/** English messages for invalid input. `{name}` is a slot. The Chinese ones are in `text.zh.ts`. */

export const texts = {
  'file.too-large': 'The file has {bytes} bytes; at most {maximum} are read.',
  'code.syntax': '{place}: {what}.',
  'code.error': '{place}: {what}.',
  'code.changed':
    '{place}: this changes an old state, a message or a constant; return a new state instead, such as { ...state, count: 1 }.',
  'code.not-json':
    '{place}: states and messages are JSON, but found {what}; use objects, arrays, numbers, strings and null.',
  'code.no-return': '{place}: {what} returned nothing; every path must return the next state, if only “return state”.',
  'code.drawing': '{place}: “{what}” must return an object; arrows has up to three keys, each with ids of nodes.',
  'code.no-result': '{place}: “{what}” returned nothing; a check returns true or false, and a metric a number.',
  'code.no-expire': '{place}: the timer {what} is set, but there is no handler expire(self, state, timer).',
  'code.reply':
    '{place}: write self.reply(request, { ok, value }), self.redirect(request, node) or self.apply(store, request), with the request as a client has sent it.',
  'code.no-request': '{name} needs an algorithm with the handler request(self, state, request).',
  'code.no-requests':
    '{name}: this protocol takes no requests; an algorithm of your own needs the handler request(self, state, request).',
  'code.chance':
    '{place}: {what} differs from run to run; self.random(n) gives a whole number below n that follows the seed.',
  'code.clock': '{place}: {what} uses real time; self.now is the simulated time, and self.setTimer waits.',
  'code.random': '{place}: self.random({what}) needs a whole number of at least 1.',
  'code.timer':
    '{place}: self.setTimer({what}) needs a name and a time with its unit, such as “100ms”; a number is nanoseconds.',
  'code.unknown-node': '{place}: there is no node {what} to send to; self.peers lists them.',
  'code.loop': '{place}: this loop seems endless; it was stopped after {what} rounds in one step.',
  'code.flood': '{place}: one step has more than {what} messages, timers and notes.',
  'code.steps': '{place}: this step takes too long, and was stopped.',
  'code.stopped':
    'The code was stopped in a step that took too long, so there is no result. It runs again when you change it.',
  'code.instant':
    'The run stopped itself: {events} events at {time} ns, and time does not pass. A timer of zero that sets itself again, or messages without a delay, never end.',
  'code.memory': '{place}: this step takes too much memory, and was stopped.',
  'code.no-export': '{place}: the file must end in “export default defineProtocol({ name, start, receive })”.',
  'code.unknown-key': '{place}: defineProtocol has no key “{what}”; expected: {meant}.',
  'code.definition': '{place}: “{what}” is missing from defineProtocol, or its value does not fit.',
  'code.too-long': 'The code has more than {maximum} characters.',
  'code.not-text': 'code is the source of an algorithm, or the name of its .js or .ts file.',
  'code.transcript':
    'The run stopped itself: what its nodes have printed takes more than {megabytes} MB to keep. Lower the time limit or the rate; netsplit maelstrom test has no such limit.',
  'code.consent':
    'This holds code that you have not agreed to run. Open it as a file or a link to read the code first.',
  'code.several': 'The branches of this recording hold different code; a run can have one algorithm.',
  'warning.interventions-dropped': 'Interventions whose target is gone or was edited were left out: {count}.',
  'code.beside':
    'The scenario names the file {file}, which is read only where the command line runs or shows this scenario; open that file itself, or write its source under code.',
  'node.recorded': 'This run was recorded from real processes: it can be stepped through, but not changed or branched.',
  'explore.clients':
    'Clients and their timeouts have no end of states; use hunt, or leave them out with --set clients=0.',
  'explore.one-protocol': 'explore takes scenarios of one protocol; {id} has {names}',
  'file.empty': 'The file is empty.',
  'compared.name': 'Endpoint: recorded | simulated',
  'compared.matches': 'At the recorded load the model matches the recording, within 20% or within chance.',
  'compared.more': 'Table and notes ({count})',
  'compared.predict': 'Compare and predict',
  'compared.count': 'Requests',
  'compared.failed': 'Failed',
  'compared.flow': 'Traffic, before any change',
  'compared.rate': 'Rate: recorded | simulated',
  'compared.latency': 'Latency: recorded | simulated',

  'capture.not-attached': 'The capture {name} ({bytes} bytes) of this run is missing or cut off.',
  'capture.stopped': 'Reading was stopped.',
  'file.changed': 'The file has changed. Open it again.',
  'capture.options':
    '--decode-as, --from, --to and --filter are for files of packets (pcap, pcapng), and this is none.',
  'capture.fixed': 'This was recorded: what happened then cannot be changed.',

  'size.memory':
    '{what} on these {count} nodes needs more than the {gigabytes} GB of memory that a run can have; Dijkstra finds the shortest paths of such a network.',
  'size.grown': 'This setting makes a network of {nodes} nodes and {links} new links, which does not fit into memory.',

  'graph.too-many-for':
    '{what} runs on at most {maximum} nodes, and the network has {count}; Dijkstra computes the same routes.',

  'value.unknown-key': '{path} is not known here; known are: {known}.',
  'value.unknown-key-nearest': '{path} is not known here (did you mean "{nearest}"?).',
  'value.missing': '{path} is missing.',
  'value.type': '{path} is {found}; expected {expected}.',
  'value.one-of': '{path} is {found}; one of these is expected: {expected}.',
  'value.one-of-nearest': '{path} is {found} (did you mean "{nearest}"?); one of these is expected: {expected}.',
  'value.time': '{path} is {found}; a whole number of nanoseconds from 0 to 9007199254740991 (104 days) is expected.',
  'value.whole': '{path} is {found}; a whole number, zero or more, is expected.',
  'value.clock-offset':
    '{path} is {found}; a whole number of nanoseconds from −4503599627370496 to 4503599627370496 (52 days) is expected.',
  'value.clock-drift':
    '{path} is {found}; a whole number of parts per million from −1000000 (the clock stands still) to 1000000 (it runs twice as fast) is expected.',
  'value.ttl': '{path} is {found}; a whole number from 1 to 255 is expected.',
  'value.finite': '{path} is {found}; a number, zero or more, is expected.',
  'value.probability': '{path} is {found}; a probability from 0 to 1 is expected.',
  'value.place': '{path} is {found}; a place on the link from 0 to 1 is expected.',
  'value.degrees': '{path} is {found}; degrees are expected, longitude from −180 to 180, latitude from −90 to 90.',
  'value.id': '{path} is {found}; a text of 1 to {maximum} characters is expected.',
  'value.hex': '{path} is {found}; pairs of hexadecimal digits are expected, 64 at most, such as 00ff.',
  'value.scenario-id': '{path} is {found}; letters, digits, dots and dashes are expected, such as routing-abilene.',
  'value.json': '{path} holds something that is no plain JSON value.',
  'value.digest': '{path} is {found}; 64 hexadecimal digits are expected.',
  'value.playhead': '{path} is {found}; the number of an event is expected, or −1 for before the first.',
  'value.speed': '{path} is {found}; "even", or seconds of virtual time in a second (above zero), is expected.',
  'value.above-zero': '{path} must be above 0.',
  'value.slider-ends': 'In {path}, "from" must be less than "to".',
  'value.slider-logarithmic': '{path} is logarithmic, so "from" must be above 0. A "step" makes it linear.',
  'value.slider-steps': '{path} has more than 1,000 steps. Choose a larger "step".',
  'value.too-many': '{path} has {count} entries; at most {maximum} are read.',
  'value.too-few': '{path} is empty; at least one entry is expected.',
  'value.when': '{path} is {found}; a duration such as "10s", or an object with "time" in nanoseconds, is expected.',

  'short.no-unit': '{path} is {found}, without a unit; write {found}ms or {found}s.',
  'short.not-in-place':
    'This edit was not made, because the file would lose its comments and layout. Make it under “Text”.',

  'scenario.unknown': 'There is no built-in scenario {id}.',
  'scenario.version': 'version is {found}; this program reads version {expected}.',
  'scenario.fixed-instances': 'The instances of {name} cannot change during a run.',
  'scenario.last-instance': '{name} needs at least one instance. Crash it, or delete the whole part.',
  'settings.instances':
    'These settings do not fit an instance that was added or removed during the run. Undo that first.',
  'scenario.instance-of-part':
    '{found} belongs to a part of a system: crash it, lower the count of that part, or remove the part.',
  'scenario.duplicate': '{path} is {found}, which is already taken; each needs its own.',
  'expect.syntax':
    '{path} is {found}; a condition such as reliability >= 99.9%, delayP99Ms < 300 or state == healthy is expected.',
  'expect.figure': '{path} names {found}; a metric of the run is expected, or one of these: {known}.',
  'expect.share': '{path} is {found}, but a share is at most 1: write a percentage with its sign, such as 99%.',
  'scenario.reference': '{path} is {found}, and the scenario has no such thing.',
  'scenario.reference-nearest': '{path} is {found}, and the scenario has no such thing (did you mean {nearest}?).',
  'scenario.protocol': '{path} is {found}; these protocols are built in: {known}.',
  'scenario.transport': '{path}: {protocol} cannot send reliable messages; let tcp carry it.',
  'scenario.not-running': '{path}: {process} does not run on {node}.',
  'scenario.not-end': '{path} is {found}, which is not an end of the link {link}.',
  'warning.protocols-changed':
    'These protocols have changed since the recording, so the run may differ from it: {protocols}.',
  'warning.network-changed':
    'The network has changed since Netsplit 0.3.0, which may be why this run differs from its recording: packets that a node sends after a restart now overtake one of its delayed packets. To keep the old order, delay them too.',
  'warning.second-run-ignored': 'The recording holds two runs side by side; only the first is run.',
  'replay.gone': 'The recorded violation of {invariant} (at {seconds} s) no longer happens.',
  'replay.again': 'The recorded violation of {invariant} still happens, at event {event} ({seconds} s).',
  'replay.violated': 'This run violates {invariant} at event {event} ({seconds} s).',
  'replay.unnamed': 'This run violates no invariant: if it was saved for a violation, that no longer happens.',
  'replay.scenario-changed': 'The built-in scenario {id} has changed since; this run keeps the recorded one.',
  'suggestion.none': 'The scenario has no "suggestion".',
  'suggestion.figure':
    '{path}: a figure has only one of metric, since, count, first, last, sent, role, number and route.',
  'suggestion.never': 'The moment that the suggestion waits for never comes in this run.',

  'trace.fields': 'Line {line}: {found} fields; as many as there are columns are expected, {expected}.',

  'branch.no-intervention': 'This branch has no intervention {id}.',
  'kernel.instant': 'The run stopped itself: {events} events at {time} ns, which points to a loop without a delay.',
  'kernel.storm':
    'The run stopped itself at {time} ns: more than {entries} packets and timers are pending at once, which points to a packet storm.',
  'kernel.fault': 'The run stopped itself at event {event}: {process} on {node} failed. {what}',
  'kernel.misfit': 'Packet {packet} cannot be changed like this: {path} is {found}; {expected} is expected.',

  'settings.none': 'The scenario has no parameter {name}; it has none at all.',
  'settings.unknown': 'The scenario has no parameter {name}; it has: {known}.',
  'settings.unknown-nearest': 'The scenario has no parameter {name} (did you mean {nearest}?).',
  'settings.no-load':
    '"load" needs clients with a rate, and a capacity that is known before the run. Set a rate instead, such as rate=200/s or users.rate=200/s.',
  'settings.overridden': '{by} sets {name} too; only one of the two is expected.',
  'settings.integer': '{name} is {found}; a whole number is expected.',
  'settings.number': '{name} is {found}; a number is expected.',
  'settings.comma': '{name} is {found}, which can be read in two ways; write decimals as 1.5, and thousands as 1500.',
  'settings.boolean': '{name} is {found}; true or false is expected.',
  'settings.text': '{name} is {found}; a text is expected.',
  'settings.choice': '{name} is {found}; one of these is expected: {known}.',
  'settings.too-long': '{name} is longer than 104 days, where virtual time ends.',
  'settings.duration': '{name} is {found}; a duration such as 500ms or 10s is expected.',
  'settings.route':
    '{name} is {found}. A distance is expected, alone for an attached network, or with a next hop that is in "nodes": [7, A].',
  'settings.event': '{name} is {found}. The name of an event is expected, or of a send and its receipt: b -> c.',
  'settings.arrow':
    '{name} is sent to {found}, which must be an event of another process that sends and receives nothing else.',
  'settings.cycle': '{name} cannot happen: {found} receives a message that is only sent afterwards.',
  'settings.between': '{name} is {found}. Names of nodes separated by {between} are expected.',
  'settings.node': '{name} is {found}, and the scenario has no such node.',
  'settings.node-nearest': '{name} is {found}, and the scenario has no such node (did you mean "{nearest}"?).',
  'settings.minimum': '{name} is {found}; at least {minimum} is expected.',
  'settings.maximum': '{name} is {found}; at most {maximum} is expected.',
  'settings.not-simulated': '{name} is known, but not simulated, so a run cannot show its effect. Leave it out.',
  'settings.fixed': '{name} cannot be changed while a run plays; it is part of the scenario.',
  'settings.least': '{name} is {found}; 0, or at least {minimum}, is expected.',
  'settings.minimum-with': '{name} is {found}; with {because} = {value}, at least {minimum} is expected.',
  'settings.maximum-with': '{name} is {found}; with {because} = {value}, at most {maximum} is expected.',
  'settings.list': '{name} is {found}; a list is expected.',
  'settings.several': '{count} values do not fit: {wrong}.',
  'settings.trace':
    '{name} is {found}; a trace is expected: a list of times in ns, or of objects with "time" and if need be "key" and "work".',
  'settings.prime': '{name} is {found}; a prime is expected, such as 251 or 65537.',
  'settings.seed': 'The seed is {found}; a whole number from 0 to 9007199254740991 is expected.',
  'settings.bug': 'No protocol of this scenario has a bug switch {name}; there are: {known}.',
  'settings.bug-none': 'There is no bug switch {name}: the protocols of this scenario have none.',
  'filter.expected': 'Character {at}: found {found}; {expected} is expected.',
  'filter.not-yet':
    'A breakpoint cannot use {name}, which is not known yet when a message is sent. It can use {nearest}.',
  'filter.pattern.too-large':
    'Character {at}: the regular expression {found} is too large. Shorten it, or use smaller counts of repetitions.',
  'filter.pattern.unsupported':
    'Character {at}: {found} is not a valid regular expression, or uses backreferences, lookaround or flags, which are not supported.',
  'filter.too-long': 'A filter can have at most {maximum} characters.',
  'filter.unfinished': 'The filter ends too early; {expected} is expected next.',
  'filter.unknown': 'No packet has a field {name}.',
  'filter.unknown-nearest': 'No packet has a field {name} (did you mean {nearest}?).',
  'settings.bug-nearest': 'No protocol of this scenario has a bug switch {name} (did you mean {nearest}?).',
} as const;
