/**
 * What is wrong with what somebody gave us, in English. `{name}` is a slot. The Chinese sentences are in `text.zh.ts`.
 */

export const texts = {
  'file.too-large': 'The file has {bytes} bytes; at most {maximum} are read.',
  'parts.name': 'The name {part} has one of / # + *, which topics and arrows use; choose another.',
  'parts.unknown': '{part} names {name}, which is no part; the parts are {known}.',
  'parts.arrow': '{part} cannot have “{arrow}: {name}”, because {name} is of the kind {kind}; possible kinds: {kinds}.',
  'parts.no-topic':
    '{part} names {text}; a part is expected, PART/TOPIC for a broker, or PART/ENDPOINT for a part with endpoints.',
  'parts.cycle': '{part} calls itself, directly or through other parts, so no request would end.',
  'parts.endpoint': '{part} calls {text}, but the endpoints of {name} are {known}.',
  'parts.which-endpoint': '{part} calls {name}, which has the endpoints {known}; name one, as in {name}/{first}.',
  'parts.scaled-consumer':
    '{part} consumes messages, and an autoscaler cannot add members to a consumer group; give it a fixed count.',
  'parts.one-client':
    '{part} uses {names}, but an instance has only one client of that kind; use topics of one, or a second service.',
  'parts.one-source': '{part} consumes from {names}, and can consume from one broker; use a second service.',
  'parts.one-queue': '{part} can consume one queue or filter; use a pattern, or a second service.',
  'parts.two-routers': '{part} is connected to the routers {routers}; a part has one router.',
  'parts.no-servers': '{part} has no servers; connect it to a service (“calls: SERVICE”).',
  'parts.no-server': '{part} has no server or service {name}. It has {known}.',
  'parts.weights': '{part} has {weights} weights for {servers} servers.',
  'parts.node-twice': '{part} would have a node {node}, and so has another part; rename one of them.',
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
  'code.unknown-bug': '{place}: self.bug reads “{what}”, which is not declared under bugs; expected: {meant}.',
  'code.reply':
    '{place}: write self.reply(request, { ok, value }) or self.redirect(request, node), with the request as a client has sent it.',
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
  'short.name-of-node':
    'A node cannot be called {found}: a test has up to {maximum} nodes with different names, none of which is a service’s or begins with c, as those of clients do.',
  'short.of-maelstrom': '{path} does not go with maelstrom, whose nodes follow from nodeCount.',
  'code.not-text': 'code is the source of an algorithm, or the name of its .js or .ts file.',
  'code.transcript':
    'The run stopped itself: what its nodes have printed takes more than {megabytes} MB to keep. Lower the time limit or the rate; netsplit maelstrom test has no such limit.',
  'code.consent':
    'This holds code that you have not agreed to run. Open it as a file or a link to read the code first.',
  'code.several': 'The branches of this recording hold different code; a run can have one algorithm.',
  'warning.interventions-dropped': 'Interventions that name something which is no longer there were left out: {count}.',
  'code.beside':
    'The scenario names the file {file}, which is read only where the command line runs or shows this scenario; open that file itself, or write its source under code.',
  'warning.code-impure':
    'The algorithm does something else when the same run is repeated: it keeps a variable outside its state. Stepping back, hunting and links will not show the same run.',
  'warning.code-unportable':
    'Line {line} calls {what}, whose result differs between JavaScript engines: a module and the sandbox may give different digests.',
  'node.recorded': 'This run was recorded from real processes: it can be stepped through, but not changed or branched.',
  'node.bundle': '{place}: this comment says where a file of the program ends, and is damaged.',
  'node.import': '{place}: “{specifier}” was not found; a package must be installed beside the program (npm install).',
  'node.no-bin': '--bin {file}: there is no such file, or it cannot be read.',
  'node.module-size': 'The WebAssembly module has more than {maximum} MB.',
  'node.module-damaged': 'The WebAssembly module is damaged or cut short.',
  'node.module-not-go':
    'Only a module from “GOOS=wasip1 GOARCH=wasm go build” runs in virtual time; on the command line, any native program runs as a real process.',
  'explore.clients':
    'Clients and their timeouts have no end of states; use hunt, or leave them out with --set clients=0.',
  'explore.one-protocol': 'explore takes scenarios of one protocol; {id} has {names}',
  'file.empty': 'The file is empty.',
  'file.encoding-unknown': 'The file says that its encoding is {encoding}, which is not supported; save it as UTF-8.',
  'file.encoding-broken':
    'Line {line}, column {column}: these bytes are not {encoding}, so the file was written in another encoding; save it as UTF-8.',
  'file.packed': 'The file is compressed ({format}); unpack it, or save it as text (a table as CSV).',
  'compared.flow': 'Traffic, before any change',
  'compared.rate': 'Rate: recorded | simulated',
  'compared.latency': 'Latency: recorded | simulated',

  'capture.too-many': 'The capture has more than {maximum} packets; Wireshark or editcap -r can save a part of it.',
  'capture.not-attached': 'The capture {name} ({bytes} bytes) of this run is missing or cut off.',
  'capture.stopped': 'Reading was stopped.',
  'file.changed': 'The file has changed. Open it again.',
  'capture.options':
    '--decode-as, --from, --to and --filter are for files of packets (pcap, pcapng), and this is none.',
  'capture.fixed': 'This was recorded: what happened then cannot be changed.',

  'json.expected-value': 'Line {line}, column {column}: found {found}; a value is expected.',
  'json.expected-key': 'Line {line}, column {column}: found {found}; a name in double quotes is expected.',
  'json.expected-colon': 'Line {line}, column {column}: found {found}; a colon is expected.',
  'json.expected-comma-or-brace':
    'Line {line}, column {column}: found {found}; a comma or a closing brace is expected.',
  'json.expected-comma-or-bracket':
    'Line {line}, column {column}: found {found}; a comma or a closing bracket is expected.',
  'json.expected-end': 'Line {line}, column {column}: found {found}; the end of the file is expected.',
  'json.in-text':
    'Line {line}, column {column}: found {found} inside a string, where a line break is written \\n, a tab \\t, a backslash \\\\.',
  'json.ends-early': 'Line {line}, column {column}: the JSON ends too early.',
  'json.too-deep': 'Line {line}, column {column}: brackets are nested more than {maximum} deep.',

  'size.memory':
    '{what} on these {count} nodes needs more than the {gigabytes} GB of memory that a run can have; Dijkstra finds the shortest paths of such a network.',
  'size.grown': 'This setting makes a network of {nodes} nodes and {links} new links, which does not fit into memory.',

  'graph.too-many-for':
    '{what} runs on at most {maximum} nodes, and the network has {count}; Dijkstra computes the same routes.',
  'node-link.no-document':
    'The JSON is not an object; node-link JSON is an object with "nodes" and "links" or "edges".',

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
  'value.too-many': '{path} has {count} entries; at most {maximum} are read.',
  'value.too-few': '{path} is empty; at least one entry is expected.',
  'value.when': '{path} is {found}; a duration such as "10s", or an object with "time" in nanoseconds, is expected.',

  'short.at': 'Line {line}, column {column}: {error}',
  'short.errors': '{count} errors. {errors}',
  'short.many-errors': 'More than {count} errors. {errors}',
  'short.many-named':
    '{path}: up to here, the names in this scenario stand for more than {maximum} nodes and links together.',
  'short.many-entries':
    '{path} makes more than {maximum} interventions or requests in all; an event makes one for each of its nodes or links.',
  'short.many-nodes': '{path} makes more than {maximum} nodes.',
  'short.syntax': 'This is no valid YAML ({message}).',
  'short.too-long': 'A scenario in the short form may have {maximum} characters; write a larger one in the full form.',
  'short.object': '{path} is {found}; keys with values are expected.',
  'short.no-unit': '{path} is {found}, without a unit; write {found}ms or {found}s.',
  'short.duration': '{path} is {found}; a duration such as 80ms, 10s or 2min is expected.',
  'short.milliseconds': '{path} is {found}; milliseconds, or a duration such as 10s, are expected.',
  'short.share': '{path} is {found}; a share such as 1% or 0.01 is expected.',
  'short.drift': '{path} is {found}; a drift such as 200ppm or -5% is expected.',
  'short.rate': '{path} is {found}; a rate such as 200/s or 30/min is expected.',
  'short.bandwidth': '{path} is {found}; a bandwidth such as 10Mbit/s or 1Gbit/s is expected.',
  'short.bytes': '{path} is {found}; a size such as 500B, 64kB or 1MiB is expected.',
  'short.count': '{path} is {found}; a number of nodes from 1 to {maximum} is expected.',
  'short.few-nodes': '{path} needs at least {minimum} nodes, and has {count}.',
  'short.two-regions': '{path}: {node} is already in the region {region}.',
  'short.many-links':
    '{path} makes {count} links, and at most {maximum} are simulated; choose a shape such as ring or star.',
  'short.ends': '{path} is {found}; the two ends of a link are expected, such as [a, b].',
  'short.no-link': '{path} is {found}, and no link runs there.',
  'short.two-percentiles': '{path} needs at least two percentiles, such as p50 and p99, or a histogram with counts.',
  'short.percentiles-fall': '{path} has a percentile that is shorter than a lower one.',
  'short.cumulative':
    '{path} has a count that is smaller than the one before; for the counts of single buckets, write “histogram”.',
  'short.curve-order': '{path} is earlier than the point before it.',
  'short.no-step': '{path} is {found}; a step has one of these keys: {known}.',
  'short.beside-steps': '{path} cannot stand beside “{key}”, which says all that a request does; make it a step.',
  'short.mix': 'The shares in {path} add up to {percent}%, not to 100%.',
  'short.requests':
    '{path} lists times with their units, as in “0s; 1.5s”; a file is given by --set PART.trace=@FILE, or under Settings.',
  'short.structured': '{name} has several values of its own, so it can be set only in the file.',
  'short.run-by-parts': 'The parts run {protocol} already; leave it out of "run", and set it on the part.',
  'short.documents': 'A second YAML document begins here; a file holds one scenario.',
  'short.no-kind': '{path} does not say what happens; one of these keys is expected: {known}.',

  'scenario.unknown': 'There is no built-in scenario {id}.',
  'scenario.version': 'version is {found}; this program reads version {expected}.',
  'scenario.instance-of-part':
    '{found} belongs to a part of a system: crash it, lower the count of that part, or remove the part.',
  'scenario.duplicate': '{path} is {found}, which is already taken; each needs its own.',
  'expect.syntax':
    '{path} is {found}; a condition such as reliability >= 99.9%, delayP99Ms < 300 or state == healthy is expected.',
  'expect.figure': '{path} names {found}; a metric of the run is expected, or one of these: {known}.',
  'expect.share': '{path} is {found}, but reliability is at most 1: write a percentage with its sign, such as 99%.',
  'scenario.reference': '{path} is {found}, and the scenario has no such thing.',
  'scenario.reference-nearest': '{path} is {found}, and the scenario has no such thing (did you mean {nearest}?).',
  'scenario.protocol': '{path} is {found}; these protocols are built in: {known}.',
  'scenario.transport': '{path}: {protocol} cannot send reliable messages; let tcp carry it.',
  'scenario.not-running': '{path}: {process} does not run on {node}.',
  'scenario.not-end': '{path} is {found}, which is not an end of the link {link}.',
  'link.none': 'This address holds no recording; a share link looks like #/SCENARIO?r=….',
  'link.alphabet': 'The recording in the link: character {position} is {found}, which no such link holds.',
  'link.damaged': 'The recording in the link is incomplete or was changed.',
  'link.too-large':
    'The recording in the link holds more than {maximum} bytes when it is unpacked; that much is not read.',
  'link.document': 'The recording in the link does not say which scenario it is of.',
  'link.revision':
    'The link is based on revision {revision} of the scenario {id}, which this version of Netsplit does not have; a newer one is needed.',
  'warning.protocols-changed':
    'These protocols have changed since the recording, so the run may differ from it: {protocols}.',
  'warning.second-run-ignored': 'The recording holds two runs side by side; only the first is run.',
  'replay.gone': 'The recorded violation of {invariant} (at {seconds} s) no longer happens.',
  'replay.again': 'The recorded violation of {invariant} still happens, at event {event} ({seconds} s).',
  'replay.violated': 'This run violates {invariant} at event {event} ({seconds} s).',
  'replay.unnamed': 'This run violates no invariant: if it was saved for a violation, that no longer happens.',
  'replay.scenario-changed': 'The built-in scenario {id} has changed since; this run keeps the recorded one.',
  'suggestion.none': 'The scenario has no "suggestion".',
  'suggestion.never': 'The moment that the suggestion waits for never comes in this run.',
  'lesson.never': 'The moment of this step never comes in the run.',
  'lesson.no-answer': 'No choice of this question is right.',
  'lesson.no-goal': 'This task has no goal yet.',
  'lesson.no-message': 'No message {message} is in flight at this step.',
  'lesson.reveal-early': 'The answer is shown before the question is asked.',
  'lesson.acts-early': '{path} acts before the moment of an earlier step.',
  'lesson.too-long': 'The run is too long to judge: more than {maximum} events.',
  'lesson.not-reached': 'The goal is not reached.',
  'lesson.metric-missed': 'The goal is not reached: {metric} is {value} after {deadline}.',
  'lesson.check-failed': 'The goal is not reached: the check “{check}” fails.',
  'lesson.not-lasting': 'The goal holds only for a moment: when the run goes on, it is lost again.',
  'lesson.halted': 'The run stops with an error before the goal is reached.',
  'lesson.early': 'The run was changed before the task begins.',
  'lesson.action': 'This task does not allow the action “{action}”.',
  'lesson.too-many': 'The action “{action}” is used {used} times; the limit is {maximum}.',
  'lesson.setting': 'This task does not allow changing {name}.',
  'lesson.setting-needed': '{name} needs a value of at most {maximum}.',
  'lesson.setting-unlimited': '{name} may be at most {maximum}, and 0 means unlimited.',
  'lesson.setting-max': '{name} may be at most {maximum}.',
  'lesson.code': 'This task does not allow changing the code.',
  'lesson.code-name': 'The algorithm must keep its name, {name}.',
  'recording.version': 'netsplit is {found}; this program reads recordings of version {expected}.',
  'recording.events': '{path} is {found}; a recording is run again up to event {maximum} at most.',
  'recording.late': '{path} is {found}; a branch leaves at most {maximum} ns after the start.',
  'recording.parent':
    '{path} is {found}; a branch leaves one that was made before it: a whole number up to {maximum} is expected.',
  'recording.branch': '{path} is {found}; the recording has branches 0 to {maximum}.',

  'trace.fields': 'Line {line}: {found} fields; as many as there are columns are expected, {expected}.',

  'branch.no-intervention': 'This branch has no intervention {id}.',
  'kernel.instant': 'The run stopped itself: {events} events at {time} ns, which points to a loop without a delay.',
  'kernel.storm':
    'The run stopped itself at {time} ns: more than {entries} packets and timers are under way at once, which points to a packet storm.',
  'kernel.fault': 'The run stopped itself at event {event}: {process} on {node} failed. {what}',
  'kernel.misfit': 'Packet {packet} cannot be changed like this: {path} is {found}; {expected} is expected.',

  'settings.none': 'The scenario has no parameter {name}; it has none at all.',
  'settings.unknown': 'The scenario has no parameter {name}; it has: {known}.',
  'settings.unknown-nearest': 'The scenario has no parameter {name} (did you mean {nearest}?).',
  'settings.no-load':
    '"load" needs clients with a rate, and a capacity that is known before the run. Set a rate instead, such as rate=200/s or users.rate=200/s.',
  'settings.overridden': '{by} sets {name} too; only one of the two is expected.',
  'sweep.settings': 'One setting to vary is expected, or two different ones.',
  'sweep.range':
    '{name} is {found}; a rising range FROM..TO:STEP is expected, such as 10ms..100ms:10ms or 50%..95%:5%.',
  'sweep.values': '{name} has {count} values; from 1 to {maximum} are expected.',
  'sweep.runs': 'These values and seeds make {count} runs; at most {maximum} are expected.',
  'sweep.seeds': 'The number of seeds is {found}; a whole number of at least 1 is expected.',
  'sweep.limit': '{name} is not one number, so it has no limit to search for.',
  'sweep.trace': '{name} is a trace, which cannot be varied.',
  'sweep.warm-up': 'The warm-up is {found}; a share such as 10% or a duration such as 2s is expected.',
  'sweep.until': 'The length of a run is {found}; a duration such as 60s is expected.',
  'settings.integer': '{name} is {found}; a whole number is expected.',
  'settings.number': '{name} is {found}; a number is expected.',
  'settings.boolean': '{name} is {found}; true or false is expected.',
  'settings.text': '{name} is {found}; a text is expected.',
  'settings.choice': '{name} is {found}; one of these is expected: {known}.',
  'settings.too-long': '{name} is longer than 104 days, where virtual time ends.',
  'settings.duration': '{name} is {found}; a duration such as 500ms or 10s is expected.',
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
