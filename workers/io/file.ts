import type { CaptureOptions, Recording } from '../core/contract/types.ts';
import {
  attachedParts,
  withAttachment,
  withAttachments,
  type AttachmentReader,
  type CaptureReader,
} from './recordings/attached.ts';
import type { FileBytes } from './file-bytes.ts';
import { isHar, readHar } from './captures/har.ts';
import { readCapture } from './captures/read.ts';
import { readShiViz } from './captures/shiviz.ts';
import { isShiViz } from './captures/shiviz-events.ts';
import { traceFormatOf, type TraceFormat } from './traces/detect.ts';
import type { Json } from '../core/util/json.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { BYTES_MAX, decodeText, placesIn, SAVED_BYTES_MAX } from './text/decode.ts';
import { readGexf } from './graphs/gexf.ts';
import { readGml } from './graphs/gml.ts';
import type { Graph } from './graphs/graph.ts';
import { readGraphml } from './graphs/graphml.ts';
import { InputError } from './text/input-error.ts';
import { parseJson } from './text/json-text.ts';
import { isNodeLink, readNodeLink } from './graphs/node-link.ts';
import { readRecording } from './recordings/recording.ts';
import { readScenario } from './scenarios/scenario.ts';
import { parseXml } from './text/xml.ts';
import type { Catalog } from '../protocols/catalog.ts';
import { registryFor, secondRegistryFor } from './scenarios/needs.ts';
import { isCompose, isDefinitions, textFormatOf, type ConfigFormat } from './configs/detect.ts';
import { networkFormatOf, type NetworkFormat } from './graphs/detect.ts';
import { isAccessLog } from './scenarios/access-log.ts';
import { isCodeFile, isShortDocument, isShortText } from './scenarios/short/detect.ts';

/**
 * A letter and its accent as one character, as people type them: some systems write two, and nobody sees that a name is
 * another one.
 */
const composed = (text: string): string => text.normalize('NFC');

/** What a file turns out to hold. */
export type Opened =
  | { readonly kind: 'graph'; readonly graph: Graph }
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  /** Packets of a real network, as a scenario that tells them again. */
  | { readonly kind: 'capture'; readonly scenario: Scenario }
  | { readonly kind: 'recording'; readonly recording: Recording };

/** A file whose kind is known. Validating a scenario or a recording takes the protocols that it names. */
type Parsed =
  | Extract<Opened, { readonly kind: 'graph' | 'capture' }>
  | { readonly kind: 'scenario' | 'recording'; readonly document: Json }
  /** A scenario in the short form, as YAML or JSON. */
  | { readonly kind: 'short'; readonly text: string }
  | { readonly kind: 'code'; readonly text: string }
  /** A node for Maelstrom: its source, or a WebAssembly module. */
  | { readonly kind: 'node'; readonly program: string | Uint8Array }
  | { readonly kind: 'traces'; readonly format: TraceFormat; readonly spans: Json }
  | { readonly kind: 'network'; readonly format: NetworkFormat; readonly text: string }
  | { readonly kind: 'config'; readonly format: ConfigFormat; readonly text: string };

/** The file's name without folders and ending, for what has no name of its own. */
function baseName(name: string): string {
  return name.replace(/^.*[/\\]/, '').replace(/\.[^.]*$/, '') || name;
}

/** An object a line, as Neo4j exports graphs, as one list. No text in JSON holds the end of a line. */
function listOfLines(text: string): string {
  return /^\s*\{.*\}[ \t]*\r?\n\s*\{/.test(text) ? `[${text.replace(/\}([ \t]*\r?\n\s*)\{/g, '},$1{')}]` : text;
}

/** Some files are read, but not by opening them. */
function refusal(text: string, otherwise: 'file.unknown-document' | 'file.unknown-format'): InputError {
  if (/\s:invoke\s|"type":\s*":?invoke"/.test(text)) return new InputError('file.history');
  return new InputError(isAccessLog(text) ? 'file.access-log' : otherwise);
}

function parseJsonFile(written: string, name: string, isMasked: boolean): Parsed {
  const text = listOfLines(written);
  const document = parseJson(text);
  if (typeof document === 'object' && document !== null && !Array.isArray(document)) {
    if (isHar(document)) return { kind: 'capture', scenario: readHar(document, `${name}.har`, isMasked) };
    if ('netsplit' in document) return { kind: 'recording', document };
    if (isDefinitions(document)) return { kind: 'config', format: 'rabbitmq', text };
    if (isShortDocument(document)) return { kind: 'short', text };
    // NetJSON and GNS3 have a version too.
    if (!isNodeLink(document) && ('version' in document || 'topology' in document)) {
      return { kind: 'scenario', document };
    }
  }
  const format = traceFormatOf(document);
  if (format) return { kind: 'traces', format, spans: document };
  // Ids may be numbers that only text holds exactly.
  if (isNodeLink(document)) {
    return {
      kind: 'graph',
      graph: readNodeLink(
        parseJson(composed(text), (digits) => digits),
        name,
      ),
    };
  }
  throw refusal(written, 'file.unknown-document');
}

function readXml(text: string, name: string): Graph {
  const root = parseXml(text);
  const placeOf = placesIn(text);
  const read = root.tag === 'gexf' ? readGexf : readGraphml;
  return read(root, (element) => placeOf(element.offset), name);
}

/** How saved scenarios and recordings begin. */
const SAVED_START = /^\s*\{\s*"(netsplit|\$schema|version)"/;

/** `[12:00:00.001] INFO`: no list of JSON has text behind it. */
const LOG_START = /^\[[^\]\n{["]+\](?!\s*$)/;

const headOf = (file: FileBytes): string => new TextDecoder().decode(file.subarray(0, 100));

/** A node reads its messages from stdin, and an algorithm gets them from Netsplit. */
function parseCode(text: string): Parsed {
  const isNode = /\bstdin\b/.test(text) && !/defineProtocol|export\s+default/.test(text);
  return isNode ? { kind: 'node', program: text } : { kind: 'code', text };
}

/** Any file but one of packets. */
function parseFile(fileName: string, file: FileBytes, isMasked = true): Parsed {
  const head = headOf(file);
  if (head.startsWith('{"netsplitRuns"')) throw new InputError('file.runs');
  const maximum = SAVED_START.test(head) ? SAVED_BYTES_MAX : BYTES_MAX;
  if (file.length > maximum) throw new InputError('file.too-large', { bytes: file.length, maximum });
  const bytes = file.subarray(0, file.length);
  if (head.startsWith('\0asm')) return { kind: 'node', program: bytes };
  const text = decodeText(bytes, maximum);
  if (isCodeFile(fileName)) return parseCode(text);
  const start = text.slice(0, 10_000).trimStart();
  if (start.startsWith('<')) return { kind: 'graph', graph: readXml(composed(text), baseName(fileName)) };
  const network = networkFormatOf(fileName, start, text);
  if (network) return { kind: 'network', format: network, text };
  if (isCompose(text)) return { kind: 'config', format: 'compose', text };
  if (isShortText(fileName, start)) return { kind: 'short', text };
  if (start.startsWith('{') || (start.startsWith('[') && !LOG_START.test(start))) {
    return parseJsonFile(text, baseName(fileName), isMasked);
  }
  if (/(^|\s)graph\s*\[/i.test(start) || /\.gml$/i.test(fileName)) {
    return { kind: 'graph', graph: readGml(composed(text), baseName(fileName)) };
  }
  if (isShiViz(text)) return { kind: 'capture', scenario: readShiViz(text, fileName.replace(/^.*[/\\]/, '')) };
  const format = textFormatOf(fileName, text);
  if (format) return { kind: 'config', format, text };
  // What stands before the JSON is named with its place.
  if (/\.json$/i.test(fileName)) parseJson(text);
  throw refusal(text, 'file.unknown-format');
}

function validatedFile(parsed: Parsed, registry: Registry, second?: Registry): Opened {
  if (parsed.kind === 'graph' || parsed.kind === 'capture') return parsed;
  if (!('document' in parsed)) throw new InputError('file.unknown-format');
  if (parsed.kind === 'scenario') return { kind: 'scenario', scenario: readScenario(parsed.document, registry) };
  return { kind: 'recording', recording: readRecording(parsed.document, registry, true, second) };
}

/**
 * Reads a file by what it holds, whatever it is called.
 * @param registry the protocols that a scenario or a recording may name
 * @throws InputError that says where it is wrong and what was expected
 */
export function openFile(fileName: string, bytes: Uint8Array, registry: Registry): Opened {
  const scenario = readCapture(fileName, bytes);
  return scenario ? { kind: 'capture', scenario } : validatedFile(parseFile(fileName, bytes), registry);
}

export type LoadOptions = {
  /** Reads the source file that a short scenario names as its `code`. */
  readonly readBeside?: (name: string) => Promise<string>;
  readonly capture?: CaptureOptions | undefined;
  /** False keeps the queries, headers and bodies of a HAR file as they are. */
  readonly mask?: boolean | undefined;
  /** For a caller that shows progress. */
  readonly readPackets?: CaptureReader;
};

/**
 * `openFile`, which loads the protocols that the file names, and reads the short form, algorithms, configuration files
 * and attachments too.
 */
export async function loadFile(
  fileName: string,
  file: FileBytes,
  catalog: Catalog,
  { readBeside, capture = {}, mask, readPackets = async (...read) => readCapture(...read) }: LoadOptions = {},
): Promise<Opened> {
  const scenario = await readPackets(fileName, file, capture);
  if (scenario) return { kind: 'capture', scenario };
  if (Object.keys(capture).length > 0) throw new InputError('capture.options');
  const parts = attachedParts(headOf(file), file);
  const opened = await loadParsed(fileName, parseFile(fileName, parts?.json ?? file, mask), catalog, readBeside);
  const read: AttachmentReader = async ({ name, size, options }) =>
    parts?.attached.length === size ? readPackets(name, parts.attached, options) : null;
  if (opened.kind === 'recording') return { ...opened, recording: await withAttachments(opened.recording, read) };
  return opened.kind === 'scenario' ? { ...opened, scenario: await withAttachment(opened.scenario, read) } : opened;
}

async function loadParsed(
  fileName: string,
  parsed: Parsed,
  catalog: Catalog,
  readBeside: LoadOptions['readBeside'],
): Promise<Opened> {
  if (parsed.kind === 'short') {
    const { loadShort } = await import('./scenarios/short/yaml.ts');
    return { kind: 'scenario', scenario: (await loadShort(composed(parsed.text), catalog, readBeside)).scenario };
  }
  if (parsed.kind === 'code' || parsed.kind === 'node') {
    const short =
      parsed.kind === 'code'
        ? { code: parsed.text }
        : (await import('./maelstrom/node-file.ts')).testOfNode(parsed.program);
    const [{ expandShort }, registry] = await Promise.all([
      import('./scenarios/short/expand.ts'),
      registryFor(short, catalog),
    ]);
    return { kind: 'scenario', scenario: expandShort(short, registry).scenario };
  }
  if (parsed.kind === 'traces') {
    const { readTraces } = await import('./traces/read.ts');
    return { kind: 'capture', scenario: readTraces(parsed.spans, parsed.format, baseName(fileName)) };
  }
  if (parsed.kind === 'network') {
    const { readNetwork } = await import('./networks.ts');
    return { kind: 'graph', graph: await readNetwork(parsed.format, composed(parsed.text), baseName(fileName)) };
  }
  if (parsed.kind === 'config') {
    const [{ readConfig }, registry] = await Promise.all([import('./configs/read.ts'), catalog.registry()]);
    return { kind: 'scenario', scenario: readConfig(parsed.format, parsed.text, fileName, registry) };
  }
  if (!('document' in parsed)) return validatedFile(parsed, []);
  const { document } = parsed;
  return validatedFile(parsed, await registryFor(document, catalog), await secondRegistryFor(document, catalog));
}

/** Characters of JSON beyond which nobody edits a file by hand: indentation would only multiply its size. */
const INDENTED_MAX = 2_000_000;

/** @throws InputError where the text would be longer than a string can be */
function compactJson(document: Json): string {
  try {
    return JSON.stringify(document);
  } catch (error) {
    throw error instanceof RangeError ? new InputError('file.too-large-to-write', { maximum: SAVED_BYTES_MAX }) : error;
  }
}

/**
 * A scenario or a recording as a file. The file is read back, so that whatever is saved can be opened.
 * @throws InputError that says why it could not be opened
 */
export function savedFile(document: Json, registry: Registry, second?: Registry): Uint8Array<ArrayBuffer> {
  const compact = compactJson(document);
  const text = compact.length > INDENTED_MAX ? compact : JSON.stringify(document, null, 2);
  const bytes = new TextEncoder().encode(`${text}\n`);
  validatedFile(parseFile('saved.json', bytes), registry, second);
  return bytes;
}

/** @throws InputError when the file holds something else */
export function openGraph(fileName: string, bytes: Uint8Array, registry: Registry): Graph {
  return asGraph(openFile(fileName, bytes, registry));
}

/** @throws InputError when the file holds something else */
export function asGraph(opened: Opened): Graph {
  if (opened.kind === 'graph') return opened.graph;
  throw new InputError('file.no-graph', { kind: opened.kind });
}

/** @throws InputError when the file holds something else */
export function asScenario(opened: Opened): Scenario {
  if (opened.kind === 'scenario' || opened.kind === 'capture') return opened.scenario;
  throw new InputError('file.no-scenario', { kind: opened.kind });
}

/** @throws InputError when the file holds something else */
export function asRecording(opened: Opened): Recording {
  if (opened.kind === 'recording') return opened.recording;
  throw new InputError('file.no-recording', { kind: opened.kind });
}
