/** Error messages for files, sweeps and attempts at tasks. Only their readers load this. */
import { atPlaces } from '../placed.ts';

/** Errors with a position in a file: each becomes two sentences, one with line and column and one with a path. */
const placed = {
  'file.syntax': 'found {found}; the form {expected} is expected',
  'graph.duplicate-node': 'the id {id} belongs to two nodes; every node needs its own',
  'graph.long-id': 'the id {id} is longer than {maximum} characters',
  'graph.unknown-end': 'the edge from {source} to {target} names the node {id}, which the file does not have',
  'graph.unknown-end-nearest':
    'the edge from {source} to {target} names the node {id}, which the file does not have (did you mean {nearest}?)',
  'graph.cost-missing': 'the edge {link} has no {attribute}; to be the cost, every edge must have it',
  'graph.cost-bad': 'the edge {link} has {attribute} = {value}; a cost is a number, zero or more',
  'graph.cost-negative':
    'the edge {link} has {attribute} = {value}; negative costs need Bellman–Ford, which the scenario algorithm-bellman-ford shows; links here cost zero or more',
  'graph.cost-whole':
    'the edge {link} has {attribute} = {value}; this protocol carries whole numbers from 1 to 65535, --cost-divide N divides and rounds',
  'graph.cost-overflow':
    'the edge {link} has {attribute} = {value}; costs above {maximum} cannot be added up, --cost-divide N makes them smaller',
  'graph.cost-large':
    'the edge {link} has {attribute} = {value}; this protocol carries costs up to 65535, --cost-divide N makes them smaller',
  'graphml.root': 'the outermost element is {tag}; <graphml> was expected',
  'graphml.no-graph': 'there is no <graph> inside <graphml>',
  'graphml.two-graphs': 'a second <graph> begins; a file can hold only one',
  'graphml.hyperedge': 'a <hyperedge> joins more than two nodes; <edge> is expected',
  'graphml.attribute-missing': '<{tag}> has no {attribute}; it needs one',
  'node-link.id': 'found {found}; an id is expected, a text or a number',
  'gml.two-graphs': 'a second graph begins; a file can hold only one',
} as const;

const plain = {
  'file.too-large-to-write': 'The file would have more than {maximum} bytes.',
  'file.unknown-format':
    'This file format is not supported. Graphs: {graphs}. Traffic: {traffic}. Configurations: {configurations}. Scenarios are YAML or JSON, and recordings JSON.',
  'file.access-log':
    'This access log does not say how long requests took (nginx: $request_time), so it gives no model. It serves as the setting "trace" of a load-balancing scenario: netsplit run balance --set trace=@FILE, or "From a file…" in the settings.',
  'file.history': 'This is a history of operations; netsplit check FILE judges it.',
  'graph.many-edges': 'The graph has more than {maximum} links, which is the limit.',
  'dot.syntax':
    'Line {line}, column {column}: this Graphviz file cannot be read from here on. If Graphviz accepts it, gv2gml FILE writes it as GML.',
  'dot.unread': 'This Graphviz file is too large or nested too deeply; gv2gml FILE writes it as GML.',
  'mermaid.syntax': 'Line {line} of this Mermaid flowchart: found {found}; a node or a link is expected.',
  'mermaid.type': 'This Mermaid diagram is of the type {type}; only flowcharts are read.',
  'mermaid.several': 'The file has {count} Mermaid diagrams; save the one to open as a file of its own.',
  'edge-list.header':
    'Line {line}: the columns are {found}; a table is read as a square matrix, or as a list of edges with the columns source and target.',
  'file.gzip-damaged': 'This gzip file is cut off or damaged.',
  'file.gzip-members':
    'This gzip file is joined from more than {maximum} members, which is the limit. Unpack it first.',
  'matrix.row': 'Line {line}: this row of the matrix has {found} entries, and {expected} are expected.',
  'matrix.entry':
    'Line {line}: the matrix has the entry {found}; a number is expected, or 0, -1, inf or nothing for no link.',
  'matrix.shape':
    'Line {line}: {rows} rows of {columns} fields are neither a square matrix nor a list of edges with named columns.',
  'adjacency.syntax': 'This dictionary of neighbours cannot be read: {detail}.',
  'adjacency.neighbours':
    'The neighbours of {node} cannot be read; names are expected, each perhaps with a number behind it.',
  'drawio.damaged': 'The compressed page of this draw.io file is damaged.',
  'edge-list.notation':
    'Line {line}: {found} is not understood; edges are written as a b 4, c(a,b)=4, <a,b,4> or a: b(4).',
  'edge-list.counts':
    'Line {line}: the file begins with the counts {counts}, but its lines name {found} nodes; only edges may follow the counts.',
  'edge-list.end': 'Line {line}: the edge {found} lacks one of its two ends.',
  'config.no-servers': 'The file has no {block} with 1 to {maximum} servers that take requests.',
  'config.nginx-syntax':
    'Line {line}, column {column}: the braces of this nginx configuration do not match, or a semicolon is missing.',
  'config.nginx-semicolon': 'A server of the upstream {name} lacks its semicolon.',
  'config.no-kafka': 'These properties hold no setting of a Kafka broker, producer or consumer.',
  'config.no-queues': 'These RabbitMQ definitions have no queue, so no message could go anywhere.',
  'config.no-services': 'This file has no container that serves requests or messages.',
  'config.role': 'The label {label} of {place} must be one of: {roles}.',
  'config.kustomize': 'This is a source of Kustomize. Render it first, and open what “kubectl kustomize” makes of it.',
  'config.none':
    'These files hold no Kubernetes manifests and no Compose file. Other files, except traces, are opened one at a time.',
  'config.which-compose':
    'This folder has several Compose files, and no compose.yaml: {names}. Open those that you mean.',
  'config.include':
    'This Compose file includes {names}, which is read only from the file’s own folder or below it. On the page, drop that folder.',
  'config.broken-file': 'The file {file} is no valid YAML. Open it alone to see where.',
  'config.many-files': 'That makes more than {maximum} files; open a folder with fewer.',
  'config.template': 'This is a template of Helm. Open what “helm template” makes of it.',
  'config.resources': 'These manifests have {count} resources; at most {maximum} are read.',
  'config.no-parts': 'Kubernetes manifests or a Compose file are expected, beside a recording of services.',
  'file.runs': 'This file holds all runs of a gallery; open it on the page, and save there the run that you need.',
  'file.no-graph': 'This is a {kind}, but a graph is expected.',
  'file.no-scenario': 'This is a {kind}, but a scenario is expected.',
  'drawing.large': 'The drawing has more than {maximum} shapes or arrows; copy the part that you need.',
  'drawing.no-system': 'No arrow of this drawing joins two boxes that could be parts of a system.',
  'drawing.many-parts':
    'The drawing shows {count} parts, and a system has at most {maximum}; copy the part that you need.',
  'file.drawing-for-scenario':
    'This is a drawing. Add --simulate to run it as a system; netsplit routes FILE takes it for a network of routers.',
  'file.graph-for-scenario':
    'This is a graph, but a scenario is expected. netsplit routes FILE runs a routing protocol on a graph.',
  'file.no-recording': 'This is a {kind}, but a recording is expected.',
  'file.unknown-document':
    'This JSON is neither a graph ("nodes" and "links" or "edges") nor a scenario ("version", "topology" …) nor a recording ("netsplit").',
  'har.entry': 'Entry {number} of the HTTP archive has no "startedDateTime" or no request with a "url".',
  'har.empty': 'The HTTP archive has no entries: there is nothing to show.',
  'har.too-many':
    'The HTTP archive has {count} requests and messages; at most {maximum} are shown. Filter the requests before you export them.',
  'har.no-traffic': 'No entry of the HTTP archive went over the network: all came from a cache or have no host.',
  'shiviz.too-many': 'The log has {count} events; at most {maximum} are shown.',
  'spans.zipkin-1': 'These spans have the format of Zipkin’s API version 1; export them from /api/v2.',
  'spans.empty': 'This {format} file has no span with a time.',
  'containerlab.template':
    'Line {line}: this containerlab file is a Go template; open the topology that containerlab renders from it.',
  'shiviz.clock': 'Line {line}: the clock of {host} is {found}; it has to count the events of {host} itself.',
  'capture.damaged':
    'The capture is damaged at packet {packet}, byte {offset} of the file: no valid packet begins there.',
  'capture.unpacked': 'Unpacked, the file exceeds the limit of {maximum} bytes; editcap -r saves a part of a capture.',
  'capture.too-long':
    'The first and the last packet of the capture are {days} days apart, and at most {maximum} are shown; Wireshark or editcap -A can leave out packets with a wrong time.',
  'capture.no-packets': 'The capture has no IP packets: there is nothing to show.',
  'capture.link':
    'The capture has an unsupported link type ({link}); Ethernet, Linux cooked, loopback, raw IP, PPP, Cisco HDLC and NFLOG are supported.',
  'capture.hosts':
    'The capture has {count} hosts and {links} communicating pairs; at most {maximum} and {maximumLinks} are shown. A filter in Wireshark can save a part of it.',
  'capture.select':
    'There are {packets} packets ({megabytes} MB) in {seconds} s, and a run holds at most {maximum} ({maximumMegabytes} MB). Select a range of time or a filter: on the command line --from, --to or --filter.',
  'capture.none-selected': 'None of the {all} packets of the capture is in this range of time and matches the filter.',
  'capture.decode-as':
    '“Decode as” is {found}; PORT=PROTOCOL is expected, such as 29092=kafka, with one of {protocols}.',
  'capture.filter-field':
    'Packets are selected before their messages are read, so the filter cannot use {name}; it can use {names}.',
  'xml.broken': 'Line {line}, column {column}: the XML is broken. {detail}',
  'xml.ends-early': 'The XML ends before </{tag}>; the file is incomplete.',
  'xml.refused': 'The XML is not read: {detail}.',
  'xml.no-element': 'The XML holds no element; <graphml> is expected.',
  'xml.two-roots': 'Line {line}, column {column}: a second outermost element <{tag}> begins; an XML file has one.',
  'gexf.no-graph': 'There is no <graph> inside <gexf>.',
  'gml.key': 'Line {line}, column {column}: found {found}; a name or a closing bracket is expected.',
  'gml.value':
    'Line {line}, column {column}: found {found}; a number, a text in quotes or an opening bracket is expected.',
  'gml.text': 'Line {line}, column {column}: the text that begins here has no closing quote.',
  'gml.ends-early': 'Line {line}, column {column}: the GML ends too early.',
  'gml.no-graph': 'The GML holds no graph; graph [ … ] is expected.',
  'graph.empty': 'The graph has no node; at least one is expected.',
  'graph.too-many-nodes': 'The graph has {count} nodes; at most {maximum} are read.',
  'graph.too-many-links': 'The graph has {count} links; at most {maximum} are read.',
  'graph.no-cost': 'No edge has the attribute {attribute}, and none has a number that could be the cost.',
  'graph.no-cost-known': 'No edge has the attribute {attribute}; these can be the cost: {known}.',
  'graph.no-cost-nearest': 'No edge has the attribute {attribute} (did you mean {nearest}?).',
  'node-link.missing-list': '"{path}" is missing; node-link JSON has "nodes" and "links" or "edges".',
  'node-link.no-list': '"{path}" is not a list; a list of objects is expected.',
  'graph.needs-both-ways':
    '{protocol} needs links that carry both ways, and this graph is read as directed. Use Dijkstra, or read it as undirected (--undirected).',
  'trace.access': 'Line {line} of this access log has no time of a request: {found}.',
  'capture.not-simulated':
    'This capture has only {names}, which is not simulated from captures. The built-in scenarios have it.',
  'capture.no-setting': 'The capture has no requests with responses: there is nothing to simulate.',
  'graph.no-node': 'There is no node {name}.',
  'graph.no-node-nearest': 'There is no node {name} (did you mean {nearest}?).',
  'graph.label-twice': 'Several nodes are labelled {name}: {ids}. Name the one you mean by its id.',
  'graph.divide': 'The divisor is {value}; a number above zero is expected.',
  'table.quote':
    'Line {line}: a quotation mark is in the middle of a field, or is not closed; inside a quoted field, write it as "".',
  'trace.time':
    'Line {line}: the time is {found}; seconds such as 0.25, a duration such as 250ms, 0:00:01.5, or a date such as 2024-01-31T12:00:00.5Z are expected.',
  'trace.serial':
    'Line {line}: {found} looks like a spreadsheet’s date, which counts days. Format the column as yyyy-mm-dd hh:mm:ss before you save it; if these are seconds, name the column “time (s)”.',
  'trace.mixed':
    'Line {line}: the time is {found}, the first one {first}; either all are dates, or all count from the start of the run.',
  'trace.late': 'Line {line}: the time is {found}, the first one {first}; no run is longer than 104 days.',
  'trace.comma': 'Line {line}: {found} is ambiguous; use a decimal point and no thousands separator.',
  'trace.work': 'Line {line}: the work is {found}; seconds such as 0.02, or a duration such as 20ms, are expected.',
  'trace.column-nearest':
    'Line {line}: no column is called {found} (did you mean {nearest}?); the columns of a trace are {known}.',
  'trace.empty': 'The trace has no requests; at least one line with a time is expected.',
  'trace.header': 'Line {line}: the columns are {found}; a column time is expected, and none twice.',
  'trace.no-header':
    'Line {line}: {found} may be several times, or a time and something else; a first line that names the columns is expected, such as time,work.',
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
  'lesson.setting-entries': '{name} may have at most {maximum} {maximum:entry|entries}.',
  'lesson.code': 'This task does not allow changing the code.',
  'lesson.code-name': 'The algorithm must keep its name, {name}.',
  'node.bundle': '{place}: this comment says where a file of the program ends, and is damaged.',
  'node.import': '{place}: “{specifier}” was not found; a package must be installed beside the program (npm install).',
  'node.no-bin': '--bin {file}: there is no such file, or it cannot be read.',
  'node.module-size': 'The WebAssembly module has more than {maximum} MB.',
  'node.module-damaged': 'The WebAssembly module is damaged or cut short.',
  'node.module-not-go':
    'Only a module from “GOOS=wasip1 GOARCH=wasm go build” runs in virtual time; on the command line, any native program runs as a real process.',
  'file.encoding-unknown': 'The file says that its encoding is {encoding}, which is not supported; save it as UTF-8.',
  'file.encoding-broken':
    'Line {line}, column {column}: these bytes are not {encoding}, so the file was written in another encoding; save it as UTF-8.',
  'file.binary': 'This is no text file. Unpack an archive, save a workbook as CSV, and open a picture’s source.',
  'link.none': 'This address holds no recording; a share link looks like #/SCENARIO?r=….',
  'link.alphabet': 'The recording in the link: character {position} is {found}, which no such link holds.',
  'link.damaged': 'The recording in the link is incomplete or was changed.',
  'link.too-large':
    'The recording in the link holds more than {maximum} bytes when it is unpacked; that much is not read.',
  'link.document': 'The recording in the link does not say which scenario it is of.',
  'link.revision':
    'The link is based on revision {revision} of the scenario {id}, which this version of Netsplit does not have; a newer one is needed.',
  'recording.version': 'netsplit is {found}; this program reads recordings of version {expected}.',
  'recording.events': '{path} is {found}; a recording is run again up to event {maximum} at most.',
  'recording.late': '{path} is {found}; a branch leaves at most {maximum} ns after the start.',
  'recording.parent':
    '{path} is {found}; a branch leaves one that was made before it: a whole number up to {maximum} is expected.',
  'scenario.target': '{path} does not include the node or link that “do” names.',
  'recording.branch': '{path} is {found}; the recording has branches 0 to {maximum}.',
  'availability.no-failures':
    'Availability needs to know how often things fail, and for how long. Add your own figures to the file, in this form: {example}',
  'availability.no-requests':
    'Availability is a share of requests or messages, and this scenario has no steady “rate” of them.',
  'weak-spots.finite':
    'Weak spots are measured on ongoing requests, messages or probes, and this scenario has none: it does one job and ends.',
  'weak-spots.no-work':
    'Weak spots are measured on ongoing requests, messages or probes, and this scenario’s do not go on from {from} to {to}; clients that replay a short trace need a “rate” instead.',
  'weak-spots.nothing-to-try': 'Nothing in this scenario can fail in these ways: {faults}.',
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
} as const;

export type PlacedKey = keyof typeof placed;

export const texts = { ...atPlaces(placed, 'Line {line}, column {column}: ', '{path}: ', '.'), ...plain };

/** The keys that a translation must have. */
export type Plain = { readonly [key in keyof typeof plain]: string };
export type Placed = { readonly [key in PlacedKey]: string };
