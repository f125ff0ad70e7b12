import type { CaptureOptions, Recording } from '../core/contract/types.ts';
import { finish } from '../core/util/finish.ts';
import {
  attachedParts,
  withAttachment,
  withAttachments,
  type AttachmentReader,
  type CaptureReader,
} from './recordings/attached.ts';
import type { FileBytes } from './file-bytes.ts';
import { readCapture, readingCapture } from './captures/read.ts';
import type { Json } from '../core/util/json.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { BYTES_MAX, SAVED_BYTES_MAX } from './text/decode.ts';
import { decodeText } from './text/encoding.ts';
import type { ReadFile } from './configs/paths.ts';
import { importFiles, splitFiles, type Configuration, type Files } from './folder.ts';
import { baseName, parseText, type Parsed } from './formats.ts';
import type { Graph } from './graphs/graph.ts';
import { unpacked } from './text/gzip.ts';
import { fileError } from './text/file-error.ts';
import { InputError } from './text/input-error.ts';
import { readRecording } from './recordings/recording.ts';
import { readScenario } from './scenarios/scenario.ts';
import type { Catalog } from '../protocols/catalog.ts';
import { registryFor, secondRegistryFor } from './scenarios/needs.ts';
import { listLoggedSpans } from './traces/access-log.ts';
import { holdsTraces, readingTraces } from './traces/large-file.ts';
import { readSpans, readTraces } from './traces/read.ts';

/** The content of an opened file. */
export type Opened =
  /** `isDrawing`: with the option `simulate`, the file is read as a system. */
  | { readonly kind: 'graph'; readonly graph: Graph; readonly isDrawing?: boolean }
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  /** Packets of a real network, as a scenario that replays them. */
  | { readonly kind: 'capture'; readonly scenario: Scenario }
  | { readonly kind: 'recording'; readonly recording: Recording };

/** How saved scenarios and recordings begin. */
const SAVED_START = /^\s*\{\s*"(netsplit|\$schema|version)"/;

const headOf = (file: FileBytes): string => new TextDecoder().decode(file.subarray(0, 100));

/** Parses any file except a packet capture. */
function parseFile(fileName: string, file: FileBytes, isMasked = true): Parsed {
  const head = headOf(file);
  if (head.startsWith('{"netsplitRuns"')) throw fileError('file.runs');
  const maximum = SAVED_START.test(head) ? SAVED_BYTES_MAX : BYTES_MAX;
  if (file.length > maximum) throw new InputError('file.too-large', { bytes: file.length, maximum });
  const bytes = file.subarray(0, file.length);
  if (head.startsWith('\0asm')) return { kind: 'node', program: bytes };
  const parsed = parseText(fileName, decodeText(bytes, maximum), isMasked);
  // The short form is written back, so it keeps the byte order mark that decoding drops.
  const hasMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  return parsed.kind === 'short' && hasMark ? { ...parsed, text: `\ufeff${parsed.text}` } : parsed;
}

function validatedFile(parsed: Parsed, registry: Registry, second?: Registry): Opened {
  if (parsed.kind === 'graph' || parsed.kind === 'capture') return parsed;
  if (!('document' in parsed)) throw fileError('file.unknown-format');
  if (parsed.kind === 'scenario') return { kind: 'scenario', scenario: readScenario(parsed.document, registry) };
  return { kind: 'recording', recording: readRecording(parsed.document, registry, true, second) };
}

/**
 * Reads a file by its content, whatever its name.
 * @param registry the protocols that a scenario or a recording may name
 * @throws InputError that says where it is wrong and what was expected
 */
export function openFile(fileName: string, bytes: Uint8Array, registry: Registry): Opened {
  const scenario = readCapture(fileName, bytes);
  return scenario ? { kind: 'capture', scenario } : validatedFile(parseFile(fileName, unpacked(bytes)), registry);
}

/** The files that are read piece by piece: captures and traces. */
export const readingTraffic: typeof readingCapture = (name, bytes, ...rest) =>
  (holdsTraces(bytes) ? readingTraces : readingCapture)(name, bytes, ...rest);

const readTraffic: CaptureReader = async (...read) => finish(readingTraffic(...read));

export type LoadOptions = {
  /** Reads the source file that a short scenario names as its `code`. */
  readonly readBeside?: (name: string) => Promise<string>;
  /** Reads the files that a Compose file names, by their paths from its folder. */
  readonly readIncluded?: ReadFile;
  readonly capture?: CaptureOptions | undefined;
  /** False keeps the queries, headers and bodies of a HAR file as they are. */
  readonly mask?: boolean | undefined;
  /** Reads a drawing as the system that it shows. */
  readonly simulate?: boolean | undefined;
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
  loading: LoadOptions = {},
): Promise<Opened> {
  const { capture = {}, mask, simulate, readPackets = readTraffic } = loading;
  const several = splitFiles(headOf(file), file);
  if (several) return loadFiles(several, catalog);
  const scenario = await readPackets(fileName, file, capture);
  if (scenario) return { kind: 'capture', scenario };
  if (Object.keys(capture).length > 0) throw new InputError('capture.options');
  const parts = attachedParts(headOf(file), file);
  const parsed = parseFile(fileName, parts?.json ?? unpacked(file), mask);
  const meant = (simulate && parsed.kind === 'network' && parsed.asSystem) || parsed;
  const opened = await loadParsed(fileName, meant, catalog, loading);
  const read: AttachmentReader = async ({ name, size, options }) =>
    parts?.attached.length === size ? readPackets(name, parts.attached, options) : null;
  if (opened.kind === 'recording') return { ...opened, recording: await withAttachments(opened.recording, read) };
  return opened.kind === 'scenario' ? { ...opened, scenario: await withAttachment(opened.scenario, read) } : opened;
}

async function loadConfiguration({ system, name, imported }: Configuration, catalog: Catalog): Promise<Opened> {
  const [{ expandImported }, registry] = await Promise.all([import('./configs/read.ts'), catalog.registry()]);
  return { kind: 'scenario', scenario: expandImported(system, imported, name, registry) };
}

/** Reads a folder, or several files, as one system. @throws InputError */
export async function loadFiles(files: Files, catalog: Catalog): Promise<Opened> {
  return loadConfiguration(await importFiles(files), catalog);
}

async function loadParsed(
  fileName: string,
  parsed: Parsed,
  catalog: Catalog,
  { readBeside, readIncluded }: LoadOptions,
): Promise<Opened> {
  if (parsed.kind === 'short') {
    const { loadShort } = await import('./scenarios/short/yaml.ts');
    return { kind: 'scenario', scenario: (await loadShort(parsed.text, catalog, readBeside)).scenario };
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
    return { kind: 'capture', scenario: readTraces(parsed.spans, parsed.format, baseName(fileName)) };
  }
  if (parsed.kind === 'log') {
    return { kind: 'capture', scenario: readSpans(listLoggedSpans(parsed.text), 'access log', baseName(fileName)) };
  }
  if (parsed.kind === 'network') return { kind: 'graph', graph: await parsed.read(), isDrawing: 'asSystem' in parsed };
  if (parsed.kind === 'config') {
    return loadConfiguration(
      { system: parsed.system, name: fileName, imported: await parsed.read(readIncluded) },
      catalog,
    );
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
    throw error instanceof RangeError ? fileError('file.too-large-to-write', { maximum: SAVED_BYTES_MAX }) : error;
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
export function asGraph(opened: Opened): Graph {
  if (opened.kind === 'graph') return opened.graph;
  throw fileError('file.no-graph', { kind: opened.kind });
}

/** @throws InputError when the file holds something else */
export function asScenario(opened: Opened): Scenario {
  if (opened.kind === 'scenario' || opened.kind === 'capture') return opened.scenario;
  if (opened.kind === 'graph' && opened.isDrawing) throw fileError('file.drawing-for-scenario');
  if (opened.kind === 'graph') throw fileError('file.graph-for-scenario');
  throw fileError('file.no-scenario', { kind: opened.kind });
}

/** @throws InputError when the file holds something else */
export function asRecording(opened: Opened): Recording {
  if (opened.kind === 'recording') return opened.recording;
  throw fileError('file.no-recording', { kind: opened.kind });
}
