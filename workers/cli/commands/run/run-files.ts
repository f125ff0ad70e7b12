/** The files into which a run is written while it goes on. */
import type { CaptureForm } from '../../../service/contract.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { RECORDING_VERSION } from '../../../core/model/recording.ts';
import { fileWriter } from '../../../io/packets/capture.ts';
import type { FileWriter } from '../../../io/packets/file-writer.ts';
import { emptyFileText, OutputFile } from '../../system/output.ts';
import type { Setup } from '../../../core/kernel/world.ts';
import type { Terminal } from '../../system/terminal.ts';

export type FileOptions = { readonly [form in 'tape' | CaptureForm]?: string } & { readonly states?: true };

const FORMS = ['tape', 'pcapng', 'har', 'shiviz'] as const;

const whyEmpty = {
  tape: 'the run has no event',
  pcapng: 'the run has sent no packet that has a wire format',
  har: 'the run has no unencrypted HTTP request',
  shiviz: 'no node has sent a message to another',
};

/** The files by the options that name them. */
export function outputsOf(options: FileOptions): { readonly [option: string]: string | undefined } {
  return Object.fromEntries(FORMS.map((form) => [`--${form}`, options[form]]));
}

const lineOf = (value: unknown): Uint8Array => Buffer.from(`${JSON.stringify(value)}\n`);

/** Every event as a line of JSON. */
function tapeFormat({ scenario, interventions }: Setup, hasStates: boolean): FileWriter {
  const writer = {
    isEmpty: true,
    begin: () => [lineOf({ netsplit: RECORDING_VERSION, scenario, seed: scenario.seed, interventions })],
    take(event: TapeEvent) {
      writer.isEmpty = false;
      return [lineOf({ ...event, state: hasStates ? event.state : undefined })];
    },
    end: () => [],
  };
  return writer;
}

export class RunFiles {
  readonly #files: { readonly output: OutputFile; readonly format: FileWriter; readonly emptyText: string }[] = [];

  open(options: FileOptions, setup: Setup): void {
    for (const form of FORMS) {
      const name = options[form];
      if (name === undefined) continue;
      const format = form === 'tape' ? tapeFormat(setup, options.states === true) : fileWriter(form, setup);
      this.#files.push({ format, output: new OutputFile(name), emptyText: emptyFileText(name, whyEmpty[form]) });
    }
    this.#write((format) => format.begin());
  }

  get isEmpty(): boolean {
    return this.#files.length === 0;
  }

  get hasLeftOut(): boolean {
    return this.#files.some(({ format }) => format.hasLeftOut);
  }

  /** @param event with the state after it */
  take(event: TapeEvent): void {
    if (!this.isEmpty) this.#write((format) => format.take(event));
  }

  commit(terminal: Terminal): void {
    this.#write((format) => format.end());
    // Flush first, so that a full disk is detected before any existing file is replaced.
    for (const { output } of this.#files) output.flush();
    for (const { output } of this.#files) output.commit();
    for (const { format, emptyText } of this.#files) if (format.isEmpty) terminal.fail(emptyText);
  }

  /** Discards uncommitted output. */
  close(): void {
    for (const { output } of this.#files) output.close();
  }

  #write(blocksOf: (format: FileWriter) => Iterable<Uint8Array>): void {
    for (const { output, format } of this.#files) for (const block of blocksOf(format)) output.write(block);
  }
}
