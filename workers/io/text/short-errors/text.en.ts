/** What is wrong with a scenario in the short form. Only its reader loads this. */

export const texts = {
  'parts.name': 'The name {part} has one of / # + *, which topics and arrows use; choose another.',
  'parts.unknown': '{part} names {name}, which is no part; the parts are {known}.',
  'parts.no-arrow': '{part} cannot have this step: a {kind} {arrow} nothing.',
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
  'parts.one-pool': '{part} has pools of different sizes for {name}; its calls to one part share one pool.',
  'parts.one-queue': '{part} can consume one queue or filter; use a pattern, or a second service.',
  'parts.two-routers': '{part} is connected to the routers {routers}; a part has one router.',
  'parts.no-servers': '{part} has no servers; connect it to a service (“calls: SERVICE”).',
  'parts.no-server': '{part} has no server or service {name}. It has {known}.',
  'parts.weights': '{part} has {weights} weights for {servers} servers.',
  'parts.node-twice': '{part} would have a node {node}, and so has another part; rename one of them.',
  'short.name-of-node':
    'A node cannot be called {found}: a test has up to {maximum} nodes with different names, none of which is a service’s or begins with c, as those of clients do.',
  'short.of-maelstrom': '{path} does not go with maelstrom, whose nodes follow from nodeCount.',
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
  'short.circular': 'This alias stands inside the value that it names, so the value would contain itself.',
  'short.documents': 'A second YAML document begins here; a file holds one scenario.',
  'short.no-kind': '{path} does not say what happens; one of these keys is expected: {known}.',
} as const;
