/** Reads the files that the page hands over. Captures and traces are read in slices, with progress, and can be stopped. */
import type { PickedFile } from '../core/model/attachment.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Pausable } from '../core/tape/tape.ts';
import { objectIn } from '../core/util/json.ts';
import {
  withAttachment,
  withAttachments,
  type AttachmentReader,
  type CaptureReader,
} from '../io/recordings/attached.ts';
import type { WithProgress } from '../io/captures/file.ts';
import { summarizeCapture } from '../io/captures/scan.ts';
import { BlockCache, type FileBytes } from '../io/file-bytes.ts';
import { asScenario, loadFile, readingTraffic, type Opened } from '../io/file.ts';
import { scenarioOf } from '../io/scenarios/graph-scenario.ts';
import { summaryOf } from '../io/scenarios/graph-summary.ts';
import { graphProtocolsOf } from '../io/scenarios/offers.ts';
import { InputError } from '../io/text/input-error.ts';
import { holdsTraces } from '../io/traces/large-file.ts';
import type { Catalog } from '../protocols/catalog.ts';
import type { CaptureOptions, FileSummary, GraphSummary, OpenFileRequest, Progress, Recording } from './contract.ts';
import { Urgency, type Jobs } from './jobs.ts';
import type { Tasks } from './tasks.ts';

/** `FileReaderSync` exists in a browser's workers, but not in Node. */
declare const FileReaderSync: undefined | (new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer });

function readRange(blob: Blob, start: number, end: number): Uint8Array {
  try {
    return new Uint8Array(new FileReaderSync!().readAsArrayBuffer(blob.slice(start, end)));
  } catch {
    throw new InputError('file.changed');
  }
}

/** A file's bytes. A browser's worker reads them lazily in blocks; Node, without `FileReaderSync`, reads them all. */
async function bytesOf(file: Uint8Array | PickedFile): Promise<FileBytes> {
  if (file instanceof Uint8Array) return file;
  const blob = file.blob as Blob;
  if (typeof FileReaderSync === 'undefined') return new Uint8Array(await blob.arrayBuffer());
  return new BlockCache(blob.size, (start, end) => readRange(blob, start, end));
}

export class FileLoader {
  readonly #jobs: Jobs;
  readonly #tasks: Tasks;
  /** The capture that was read last, cached because the page reads a file for a preview before opening it. */
  #last: { readonly key: string; readonly scenario: Scenario } | null = null;

  constructor(jobs: Jobs, tasks: Tasks) {
    this.#jobs = jobs;
    this.#tasks = tasks;
  }

  async summarize(request: OpenFileRequest, catalog: Catalog): Promise<FileSummary> {
    const bytes = await bytesOf(request.bytes);
    const packets = holdsTraces(bytes) ? null : await this.#perform(summarizeCapture(bytes));
    if (packets) return packets;
    const opened = await this.#load(request, catalog);
    if (opened.kind === 'graph') {
      const system = opened.isDrawing && (await this.#summarizeSystem(request, catalog));
      return { ...summaryOf(opened.graph, graphProtocolsOf(await catalog.registry())), ...(system && { system }) };
    }
    const scenario = opened.kind === 'recording' ? opened.recording.scenario : opened.scenario;
    const { skipped } = objectIn(scenario.source?.document['imported']);
    return { kind: opened.kind, title: scenario.text.en.title, ...(Array.isArray(skipped) && { skipped }) };
  }

  async open(request: OpenFileRequest, catalog: Catalog): Promise<Scenario | Recording> {
    const opened = await this.#load(request, catalog);
    if (opened.kind === 'recording') return opened.recording;
    return opened.kind === 'graph' ? scenarioOf(opened.graph, request, await catalog.registry()) : opened.scenario;
  }

  /** Re-reads the capture file attached to a scenario that the page sends back, for example from browser storage. */
  attach(scenario: Scenario): Promise<Scenario> {
    return withAttachment(scenario, this.#readAttachment);
  }

  attachAll(recording: Recording): Promise<Recording> {
    return withAttachments(recording, this.#readAttachment);
  }

  /** Undefined for a drawing that is only a network. */
  async #summarizeSystem(request: OpenFileRequest, catalog: Catalog): Promise<GraphSummary['system']> {
    try {
      const { source } = asScenario(await this.#load({ ...request, simulate: true }, catalog));
      const parts = Object.entries(objectIn(source?.document['parts'])).map(([name, part]) => ({
        name,
        kind: objectIn(part)['is'] as string,
      }));
      return { parts, isLikely: parts.some(({ kind }) => kind !== 'service' && kind !== 'clients') };
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  }

  async #load({ name, bytes: file, capture, simulate }: OpenFileRequest, catalog: Catalog): Promise<Opened> {
    const readPackets: CaptureReader = (title, bytes, options) => {
      if (file instanceof Uint8Array) return this.#perform(readingTraffic(title, bytes, options));
      // The capture is the whole file, or is appended to a saved file's JSON; either way it is the file's last bytes.
      const blob = (file.blob as Blob).slice(file.blob.size - bytes.length);
      return this.#read(title, bytes, options, { id: file.id, blob });
    };
    return loadFile(name, await bytesOf(file), catalog, { capture, simulate, readPackets });
  }

  readonly #readAttachment: AttachmentReader = async ({ name, options, picked }) =>
    picked?.blob instanceof Blob ? this.#read(name, await bytesOf(picked), options, picked) : null;

  async #read(name: string, bytes: FileBytes, options: CaptureOptions, picked: PickedFile): Promise<Scenario | null> {
    const key = JSON.stringify([picked.id, bytes.length, options.decodeAs, options.from, options.to, options.filter]);
    if (this.#last?.key === key) return this.#last.scenario;
    const scenario = await this.#perform(readingTraffic(name, bytes, options, picked));
    if (scenario) this.#last = { key, scenario };
    return scenario;
  }

  /**
   * Runs the generator that reads a file as a task that the user can stop.
   * @throws InputError if it was stopped
   */
  async #perform<Result>(reading: WithProgress<Result>): Promise<Result> {
    let fraction = 0;
    function* steps(): Pausable<{ readonly result: Result }> {
      for (let next = reading.next(); ; next = reading.next()) {
        if (next.done === true) return { result: next.value };
        fraction = next.value;
        yield;
      }
    }
    // Register this work under two task names: the file dialog shows the progress of `read` and can stop it, and the
    // loading screen does the same for `run`.
    const [read, run] = [this.#tasks.stoppable('read'), this.#tasks.stoppable('run')];
    const progress = (): Progress => ({ fraction });
    const done = await this.#jobs.run(Urgency.answer, run(read(steps(), progress), progress)).done;
    if (!done) throw new InputError('capture.stopped');
    return done.result;
  }
}
