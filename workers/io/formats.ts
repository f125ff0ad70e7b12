/**
 * The formats that are read, each with its way to recognise itself. The message about an unknown file, the manifest
 * and the manual take their lists from this table. A reader that few files need is loaded when one is opened.
 */
import type { Scenario } from '../core/model/scenario.ts';
import { isObject, type Json, type JsonObject } from '../core/util/json.ts';
import { isHar, readHar } from './captures/har.ts';
import { isShiViz } from './captures/shiviz-events.ts';
import { readShiViz } from './captures/shiviz.ts';
import { isCompose, isDefinitions, isHaproxy, isKafka, isKubernetes, isNginx } from './configs/detect.ts';
import type { Imported } from './configs/imported.ts';
import { nameOf, type ReadFile } from './configs/paths.ts';
import {
  ADJACENCY_START,
  hasEndColumns,
  hasRows,
  hasTypedEdges,
  isContainerlab,
  isDot,
  isMermaid,
  NESTED_START,
} from './graphs/detect.ts';
import type { Drawing } from './graphs/drawing.ts';
import { readGexf } from './graphs/gexf.ts';
import { readGml } from './graphs/gml.ts';
import type { Graph } from './graphs/graph.ts';
import { readGraphml } from './graphs/graphml.ts';
import { isNodeLink, readNodeLink } from './graphs/node-link.ts';
import { isAccessLog } from './scenarios/access-log.ts';
import { isCodeFile, isShortDocument, isShortText } from './scenarios/short/detect.ts';
import { placesIn } from './text/decode.ts';
import { fileError } from './text/file-error.ts';
import { parseJson } from './text/json-text.ts';
import { parseXml } from './text/xml.ts';
import { hasDurations } from './traces/access-log.ts';
import { traceFormatOf, type TraceFormat } from './traces/detect.ts';

/** A file whose kind is known. Validating a scenario or a recording takes the protocols that it names. */
export type Parsed =
  | { readonly kind: 'graph'; readonly graph: Graph }
  | { readonly kind: 'capture'; readonly scenario: Scenario }
  | { readonly kind: 'scenario' | 'recording'; readonly document: Json }
  /** A scenario in the short form, as YAML or JSON. */
  | { readonly kind: 'short'; readonly text: string }
  | { readonly kind: 'code'; readonly text: string }
  /** A node for Maelstrom: its source, or a WebAssembly module. */
  | { readonly kind: 'node'; readonly program: string | Uint8Array }
  | { readonly kind: 'traces'; readonly format: TraceFormat; readonly spans: Json }
  | { readonly kind: 'log'; readonly text: string }
  | { readonly kind: 'network'; readonly read: () => Promise<Graph>; readonly asSystem?: Config }
  | Config;

type Config = {
  readonly kind: 'config';
  readonly system: string;
  readonly read: (beside?: ReadFile) => Promise<Imported>;
};

/**
 * Unicode NFC: some systems write a letter and its accent as two characters, which makes equal-looking names differ.
 */
const composed = (text: string): string => text.normalize('NFC');

/** The file's name without folders and extension: the fallback for content without a name. */
export function baseName(name: string): string {
  return name.replace(/^.*[/\\]/, '').replace(/(\.[^.]*)?(\.gz)?$/i, '') || name;
}

/** Joins one object per line, as Neo4j exports graphs, into a list. A JSON string cannot contain a newline. */
function listOfLines(text: string): string {
  return /^\s*\{.*\}[ \t]*\r?\n\s*\{/.test(text) ? `[${text.replace(/\}([ \t]*\r?\n\s*)\{/g, '},$1{')}]` : text;
}

/** `[12:00:00.001] INFO`: a JSON array is never followed by text. */
const LOG_START = /^\[[^\]\n{["]+\](?!\s*$)/;

/** A text file, as the format detectors see it. */
class TextFile {
  readonly name: string;
  readonly text: string;
  readonly start: string;
  /** The secrets of a HAR file are masked. */
  readonly isMasked: boolean;
  #json: Json | undefined;

  constructor(name: string, text: string, isMasked: boolean) {
    this.name = name.replace(/\.gz$/i, '');
    this.text = text;
    this.start = text.slice(0, 10_000).trimStart();
    this.isMasked = isMasked;
  }

  get syntax(): 'xml' | 'json' | 'text' {
    const { start, name } = this;
    if (start.startsWith('<')) return hasTypedEdges(start.slice(0, 100)) ? 'text' : 'xml';
    const isBracketed = start.startsWith('{') || (start.startsWith('[') && !LOG_START.test(start));
    const isLiteral = NESTED_START.test(start) || (/^\{\s*['\w]/.test(start) && ADJACENCY_START.test(start));
    return isBracketed && !isLiteral && !/\.ya?ml$/i.test(name) ? 'json' : 'text';
  }

  /** @throws InputError if the text is not JSON */
  get json(): Json {
    return (this.#json ??= parseJson(listOfLines(this.text)));
  }

  /** Whether it is an object of JSON that passes a test. */
  holds(test: (document: JsonObject) => boolean): boolean {
    return isObject(this.json) && test(this.json);
  }
}

type Format = {
  readonly name: string;
  readonly holds: 'graph' | 'scenario' | 'traffic' | 'configuration';
  /** Usual file extensions. They decide only where the content does not. */
  readonly endings: readonly string[];
  /** With a media type, the installed page offers to open files with these endings. */
  readonly mediaType?: string;
  /** A detector for each syntax of the format. A capture has none: it is recognised by its first bytes. */
  readonly recognises: { readonly [Syntax in TextFile['syntax']]?: (file: TextFile) => boolean };
  readonly read?: (file: TextFile, format: string) => Parsed;
};

function xmlGraph(read: typeof readGraphml): (file: TextFile) => Parsed {
  return (file) => {
    const text = composed(file.text);
    const placeOf = placesIn(text);
    return { kind: 'graph', graph: read(parseXml(text), (element) => placeOf(element.offset), baseName(file.name)) };
  };
}

function network(load: () => Promise<(text: string, name: string) => Graph>) {
  return ({ text, name }: TextFile) =>
    ({ kind: 'network', read: async () => (await load())(composed(text), baseName(name)) }) as const;
}

/** Boxes and arrows are a network of routers, or the parts of a system. */
function diagram(
  loadNetwork: Parameters<typeof network>[0],
  loadDrawing: () => Promise<(text: string) => Drawing>,
): (file: TextFile, format: string) => Parsed {
  return (file, system) => {
    const read = async (): Promise<Imported> => {
      const [readDrawing, { importDrawing }] = await Promise.all([loadDrawing(), import('./drawings/system.ts')]);
      return importDrawing(readDrawing(composed(file.text)));
    };
    return { ...network(loadNetwork)(file), asSystem: { kind: 'config', system, read } };
  };
}

function config(load: () => Promise<(text: string) => Imported>): (file: TextFile, format: string) => Parsed {
  return ({ text }, system) => ({ kind: 'config', system, read: async () => (await load())(text) });
}

function readCompose({ name, text }: TextFile, system: string): Parsed {
  const path = nameOf(name.replaceAll('\\', '/'));
  const read: Config['read'] = async (beside) =>
    (await import('./configs/compose.ts')).importCompose([path], (other) => (other === path ? text : beside?.(other)));
  return { kind: 'config', system, read };
}

const hasRoot = ({ start }: TextFile, tags: string): boolean =>
  new RegExp(String.raw`^\s*<(\w+:)?(${tags})[\s/>]`).test(start.replace(/<!--[^]*?-->|<[?!][^>]*>/g, ''));

const isTimedLog = ({ start }: TextFile): boolean => isAccessLog(start) && hasDurations(start);

const isTyped = (start: string): boolean => !NESTED_START.test(start) && hasTypedEdges(start);

const readTyped = network(async () => (await import('./graphs/typed-edges.ts')).readTypedEdges);
const readTable = network(async () => (await import('./graphs/edge-list.ts')).readGraphTable);

/** The first that recognises a file reads it, so a format with a sure sign precedes one that is known by its shape. */
export const formats: readonly Format[] = [
  {
    name: 'pcap, pcapng',
    holds: 'traffic',
    endings: ['.pcap', '.pcapng', '.cap'],
    mediaType: 'application/vnd.tcpdump.pcap',
    recognises: {},
  },
  {
    name: 'draw.io',
    holds: 'graph',
    endings: ['.drawio'],
    mediaType: 'application/vnd.jgraph.mxfile',
    recognises: {
      xml: (file) =>
        hasRoot(file, 'mxfile|mxGraphModel') || (hasRoot(file, 'svg') && file.start.includes('&lt;mxfile')),
      text: ({ text }) => text.startsWith('%3CmxGraphModel'),
    },
    read: diagram(
      async () => (await import('./graphs/drawio.ts')).readDrawio,
      async () => (await import('./graphs/drawio.ts')).readDrawioDrawing,
    ),
  },
  {
    name: 'GEXF',
    holds: 'graph',
    endings: ['.gexf'],
    mediaType: 'application/gexf+xml',
    recognises: { xml: (file) => hasRoot(file, 'gexf') },
    read: xmlGraph(readGexf),
  },
  // Its reader names the root of any other XML.
  {
    name: 'GraphML',
    holds: 'graph',
    endings: ['.graphml'],
    mediaType: 'application/graphml+xml',
    recognises: { xml: () => true },
    read: xmlGraph(readGraphml),
  },
  {
    name: 'Excalidraw',
    holds: 'graph',
    endings: ['.excalidraw'],
    mediaType: 'application/vnd.excalidraw+json',
    recognises: { json: (file) => file.holds(({ type }) => type === 'excalidraw' || type === 'excalidraw/clipboard') },
    read: diagram(
      async () => (await import('./graphs/excalidraw.ts')).readExcalidraw,
      async () => (await import('./graphs/excalidraw.ts')).readExcalidrawDrawing,
    ),
  },
  {
    name: 'HAR',
    holds: 'traffic',
    endings: ['.har'],
    mediaType: 'application/json',
    recognises: { json: (file) => file.holds(isHar) },
    read: ({ json, name, isMasked }) => ({
      kind: 'capture',
      scenario: readHar(json as JsonObject, `${baseName(name)}.har`, isMasked),
    }),
  },
  {
    name: 'Netsplit (recording)',
    holds: 'scenario',
    endings: ['.json'],
    mediaType: 'application/json',
    recognises: { json: (file) => file.holds((document) => 'netsplit' in document) },
    read: ({ json }) => ({ kind: 'recording', document: json }),
  },
  {
    name: 'RabbitMQ',
    holds: 'configuration',
    endings: ['.json'],
    recognises: { json: (file) => file.holds(isDefinitions) },
    read: config(async () => (await import('./configs/rabbitmq.ts')).importRabbitmq),
  },
  {
    name: 'Kubernetes',
    holds: 'configuration',
    endings: ['.yaml', '.yml'],
    recognises: {
      json: (file) => file.holds((document) => 'apiVersion' in document && 'kind' in document),
      text: ({ text }) => isKubernetes(text) && !/^(parts|run|services)[ \t]*:/m.test(text),
    },
    read: config(async () => (await import('./configs/kubernetes/manifests.ts')).importKubernetes),
  },
  {
    name: 'containerlab',
    holds: 'graph',
    endings: ['.clab.yml'],
    recognises: { text: ({ text }) => isContainerlab(text) },
    read: network(async () => (await import('./configs/containerlab.ts')).readContainerlab),
  },
  {
    name: 'DOT',
    holds: 'graph',
    endings: ['.dot', '.gv'],
    mediaType: 'text/vnd.graphviz',
    recognises: { text: ({ start }) => isDot(start) },
    read: network(async () => (await import('./graphs/dot.ts')).readDot),
  },
  {
    name: 'Mermaid',
    holds: 'graph',
    endings: ['.mmd'],
    mediaType: 'text/vnd.mermaid',
    recognises: { text: ({ start, text }) => isMermaid(start, text) },
    read: diagram(
      async () => (await import('./graphs/mermaid.ts')).readMermaid,
      async () => (await import('./graphs/mermaid.ts')).readMermaidDrawing,
    ),
  },
  {
    name: 'Compose',
    holds: 'configuration',
    endings: ['.yaml', '.yml'],
    recognises: { text: ({ text }) => isCompose(text) },
    read: readCompose,
  },
  {
    name: 'Netsplit (short form)',
    holds: 'scenario',
    endings: ['.yaml', '.yml'],
    mediaType: 'application/yaml',
    recognises: { json: (file) => file.holds(isShortDocument), text: ({ name, start }) => isShortText(name, start) },
    read: ({ text }) => ({ kind: 'short', text }),
  },
  {
    name: 'Netsplit (scenario)',
    holds: 'scenario',
    endings: ['.json'],
    // NetJSON and GNS3 have a version too.
    recognises: {
      json: (file) =>
        file.holds((document) => !isNodeLink(document) && ('version' in document || 'topology' in document)),
    },
    read: ({ json }) => ({ kind: 'scenario', document: json }),
  },
  {
    name: 'OTLP, Jaeger, Zipkin',
    holds: 'traffic',
    endings: ['.json', '.jsonl'],
    recognises: { json: ({ json }) => Boolean(traceFormatOf(json)) },
    read: ({ json }) => ({ kind: 'traces', format: traceFormatOf(json)!, spans: json }),
  },
  {
    name: 'access log',
    holds: 'traffic',
    endings: [],
    recognises: { text: isTimedLog, json: isTimedLog },
    read: ({ text }) => ({ kind: 'log', text }),
  },
  {
    name: 'node-link JSON',
    holds: 'graph',
    endings: ['.json', '.cyjs', '.gns3'],
    mediaType: 'application/json',
    recognises: { json: ({ json }) => isNodeLink(json) },
    // Ids may be numbers that only text holds exactly.
    read: ({ text, name }) => ({
      kind: 'graph',
      graph: readNodeLink(
        parseJson(composed(listOfLines(text)), (digits) => digits),
        baseName(name),
      ),
    }),
  },
  {
    name: 'adjacency list',
    holds: 'graph',
    endings: [],
    recognises: { json: ({ start }) => ADJACENCY_START.test(start), text: ({ start }) => ADJACENCY_START.test(start) },
    read: network(async () => (await import('./graphs/adjacency.ts')).readAdjacency),
  },
  {
    name: 'GML',
    holds: 'graph',
    endings: ['.gml'],
    mediaType: 'text/x-gml',
    recognises: { text: ({ start }) => /(^|\s)graph\s*\[/i.test(start) && !NESTED_START.test(start) },
    read: ({ text, name }) => ({ kind: 'graph', graph: readGml(composed(text), baseName(name)) }),
  },
  {
    name: 'ShiViz',
    holds: 'traffic',
    endings: [],
    recognises: { text: ({ text }) => isShiViz(text) },
    read: ({ text, name }) => ({ kind: 'capture', scenario: readShiViz(text, name.replace(/^.*[/\\]/, '')) }),
  },
  {
    name: 'nginx',
    holds: 'configuration',
    endings: [],
    recognises: { text: ({ text }) => isNginx(text) },
    read: config(async () => (await import('./configs/nginx.ts')).importNginx),
  },
  {
    name: 'HAProxy',
    holds: 'configuration',
    endings: [],
    recognises: { text: ({ text, start }) => isHaproxy(text) && !hasRows(start) },
    read: config(async () => (await import('./configs/haproxy.ts')).importHaproxy),
  },
  {
    name: 'Kafka',
    holds: 'configuration',
    endings: ['.properties'],
    recognises: { text: ({ text }) => isKafka(text) },
    read: config(async () => (await import('./configs/kafka.ts')).importKafka),
  },
  {
    name: 'edge list / adjacency matrix',
    holds: 'graph',
    endings: ['.csv', '.tsv', '.edges', '.edgelist', '.ncol'],
    mediaType: 'text/csv',
    recognises: {
      text: ({ start, text }) =>
        NESTED_START.test(start) || isTyped(start) || hasEndColumns(start) || (hasRows(start) && !otherUse(text)),
    },
    read: (file) => (isTyped(file.start) ? readTyped(file) : readTable(file)),
  },
];

/** Detects files that Netsplit reads in another way than by opening them. */
function otherUse(text: string): 'file.history' | 'file.access-log' | null {
  if (/\s:invoke[\s,]|"type":\s*":?invoke"/.test(text)) return 'file.history';
  return isAccessLog(text) ? 'file.access-log' : null;
}

/** A node reads its messages from stdin, and an algorithm gets them from Netsplit. */
function parseCode(text: string): Parsed {
  const isNode = /\bstdin\b/.test(text) && !/defineProtocol|export\s+default/.test(text);
  return isNode ? { kind: 'node', program: text } : { kind: 'code', text };
}

const namesOf = (holds: Format['holds']): string[] =>
  formats.filter((format) => format.holds === holds).map(({ name }) => name);

/** @throws InputError where no format recognises the text, or its format cannot read it */
export function parseText(name: string, text: string, isMasked: boolean): Parsed {
  const file = new TextFile(name, text, isMasked);
  if (isCodeFile(file.name)) return parseCode(text);
  const { syntax } = file;
  const hasEnding = ({ endings, recognises }: Format): boolean =>
    syntax === 'text' && syntax in recognises && endings.some((ending) => file.name.toLowerCase().endsWith(ending));
  const format = formats.find(({ recognises }) => recognises[syntax]?.(file)) ?? formats.find(hasEnding);
  if (format?.read) return format.read(file, format.name);
  if (syntax === 'json') throw fileError(otherUse(text) ?? 'file.unknown-document');
  // Any text before the JSON is reported with its position.
  if (/\.json$/i.test(file.name)) parseJson(text);
  const lists = { graphs: namesOf('graph'), traffic: namesOf('traffic'), configurations: namesOf('configuration') };
  throw fileError(otherUse(text) ?? 'file.unknown-format', lists);
}
