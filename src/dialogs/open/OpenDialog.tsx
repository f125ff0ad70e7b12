import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { FileSummary, OpenFileRequest, Problem, Simulator } from '../../../workers/service/contract.ts';
import { randomId } from '../../base/util/random-id.ts';
import { Progress } from '../../run/progress/Progress.tsx';
import { formatCount } from '../../base/i18n/format.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { loadProtocols, useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { countOfRuns } from '../../run/persistence/runs-file.ts';
import { CaptureChoices, captureOptionsIn } from './CaptureChoices.tsx';
import { awaitedCode } from '../../run/code/awaited-code.ts';
import { CodeConsent } from './CodeConsent.tsx';
import { defaultGraphOptions, GraphChoices, type GraphOptions } from './GraphChoices.tsx';
import { DrawingChoices } from './DrawingChoices.tsx';
import { ImportRuns } from './ImportRuns.tsx';
import { limits } from '../../base/util/file-limits.ts';

type Props = {
  readonly file: File;
  readonly simulator: Pick<Simulator, 'summarize' | 'openFile' | 'close' | 'readRecording' | 'progress' | 'stop'>;
  readonly open: (request: OpenFileRequest) => Promise<void>;
  readonly choose: () => void;
  readonly close: () => void;
};

type Stage =
  | { readonly kind: 'reading' }
  | {
      readonly kind: 'read';
      readonly bytes: OpenFileRequest['bytes'];
      readonly summary: FileSummary;
      readonly problem: Problem | null;
      readonly opening: boolean;
    }
  | { readonly kind: 'runs'; readonly count: number }
  | { readonly kind: 'refused'; readonly problem: Problem };

/** Summarises a file, and asks which protocol to run on it. */
export function OpenDialog({ file, simulator, open, choose, close }: Props): ReactNode {
  const text = useText();
  const [stage, setStage] = useState<Stage>({ kind: 'reading' });
  const stopped = useRef(false);
  const stop = (): void => {
    stopped.current = true;
    simulator.stop('read').catch(() => {});
    close();
  };

  useEffect(() => {
    let current = true;
    const start = async (): Promise<void> => {
      const next = await read(file, simulator);
      if (current) setStage(next);
    };
    void start();
    return () => {
      current = false;
    };
  }, [file, simulator]);

  const run = async (choice: GraphOptions): Promise<void> => {
    if (stage.kind !== 'read') return;
    setStage({ ...stage, problem: null, opening: true });
    const whole = { name: file.name, bytes: stage.bytes, ...choice };
    // A recording is already fully validated, and a trial would compute its branches twice.
    const problem = stage.summary.kind === 'recording' ? null : await tryToOpen(whole, simulator);
    if (stopped.current) return;
    if (problem) return setStage({ ...stage, problem, opening: false });
    await open(whole);
    close();
  };

  const code = stage.kind === 'refused' ? awaitedCode(stage.problem) : undefined;
  if (code !== undefined) {
    const readAgain = (): void => {
      setStage({ kind: 'reading' });
      void read(file, simulator).then(setStage);
    };
    return (
      <Dialog title={file.name} close={stop}>
        <CodeConsent code={code} agreed={readAgain} declined={stop} />
      </Dialog>
    );
  }
  return (
    <Dialog title={file.name} close={stop}>
      {stage.kind === 'reading' ? <output>{text('open.reading')}</output> : null}
      {stage.kind === 'refused' ? <Refusal problem={stage.problem} choose={choose} /> : null}
      {stage.kind === 'runs' ? (
        <ImportRuns file={file} count={stage.count} simulator={simulator} close={close} />
      ) : null}
      {stage.kind === 'read' ? (
        <Choices summary={stage.summary} problem={stage.problem} opening={stage.opening} run={run} />
      ) : null}
      {stage.kind === 'reading' || (stage.kind === 'read' && stage.opening) ? (
        <Progress simulator={simulator} task="read" stop={stop} />
      ) : null}
      <p className="muted">{text('open.limits', limitTexts())}</p>
    </Dialog>
  );
}

function limitTexts(): { readonly [slot: string]: string } {
  const { bytes, savedBytes, nodes, links, captureBytes, captureFileBytes, packets, spans } = limits;
  return {
    megabytes: formatCount(bytes / 1_000_000),
    saved: formatCount(savedBytes / 1_000_000),
    most: formatCount(nodes),
    mostLinks: formatCount(links),
    captured: formatCount(captureBytes / 1_000_000),
    captureFile: formatCount(captureFileBytes / 1_000_000),
    mostSpans: formatCount(spans),
    mostPackets: formatCount(packets),
  };
}

/** The magic numbers of pcap, in both byte orders and time units, and of pcapng. */
const magics = new Set([0xa1b2c3d4, 0xd4c3b2a1, 0xa1b23c4d, 0x4d3cb2a1, 0xa1b2cd34, 0x34cdb2a1, 0x0a0d0d0a]);
const isPackets = (head: ArrayBuffer): boolean => head.byteLength >= 4 && magics.has(new DataView(head).getUint32(0));

const isGzip = (head: ArrayBuffer): boolean => head.byteLength >= 2 && new DataView(head).getUint16(0) === 0x1f8b;

async function read(file: File, simulator: Pick<Simulator, 'summarize'>): Promise<Stage> {
  try {
    const head = await file.slice(0, 100).arrayBuffer();
    const start = new TextDecoder().decode(head);
    const count = countOfRuns(start);
    if (count !== null) return { kind: 'runs', count };
    // The worker streams these formats, and enforces their size limits itself.
    const isReadInPieces = isPackets(head) || isGzip(head) || /^\s*[[{]/.test(start);
    // Refuse before reading: a video that was dropped by mistake must not fill the memory.
    if (!isReadInPieces && file.size > limits.bytes) {
      return { kind: 'refused', problem: { key: 'file.too-large', args: { bytes: file.size, maximum: limits.bytes } } };
    }
    const bytes = isReadInPieces ? { id: randomId(), blob: file } : new Uint8Array(await file.arrayBuffer());
    const result = await simulator.summarize(file.name, bytes);
    if (result.ok && result.value.kind === 'graph') {
      await loadProtocols(result.value.protocols.map(({ name }) => name));
    }
    return result.ok
      ? { kind: 'read', bytes, summary: result.value, problem: null, opening: false }
      : { kind: 'refused', problem: result.problem };
  } catch {
    return { kind: 'refused', problem: { key: 'open.unreadable', args: {} } };
  }
}

/** Opens the file as a trial and closes it again, so that a bad file does not replace the current run. */
async function tryToOpen(request: OpenFileRequest, simulator: Props['simulator']): Promise<Problem | null> {
  try {
    const result = await simulator.openFile(request);
    if (!result.ok) return result.problem;
    await simulator.close(result.value.run);
    return null;
  } catch {
    return { key: 'open.failed', args: {} };
  }
}

function Refusal({ problem, choose }: { readonly problem: Problem; readonly choose: () => void }): ReactNode {
  const text = useText();
  return (
    <>
      <ProblemLine problem={problem} />
      <div className="dialogacts">
        <button type="button" className="btn primary" onClick={choose}>
          {text('open.another')}
        </button>
      </div>
    </>
  );
}

type ChoicesProps = {
  readonly summary: FileSummary;
  readonly problem: Problem | null;
  readonly opening: boolean;
  readonly run: (choice: GraphOptions) => Promise<void>;
};

function Choices({ summary, problem, opening, run }: ChoicesProps): ReactNode {
  const text = useText();
  const [choice, setChoice] = useState<GraphOptions>(() =>
    summary.kind === 'graph' ? defaultGraphOptions(summary) : {},
  );
  const system = summary.kind === 'graph' ? summary.system : undefined;
  const runAsSystem = (): void => void run({ simulate: true });
  const form = (
    <form
      className="filechoices"
      onSubmit={(event) => {
        event.preventDefault();
        void run(summary.kind === 'packets' ? { capture: captureOptionsIn(event.currentTarget) } : choice);
      }}
    >
      {summary.kind === 'graph' ? (
        <GraphChoices summary={summary} choice={choice} choose={setChoice} />
      ) : summary.kind === 'packets' ? (
        <CaptureChoices summary={summary} />
      ) : (
        <>
          <p>{text(`open.${summary.kind}`, { title: summary.title })}</p>
          {summary.skipped ? <p>{text(runtimeKey('warning.skipped-files'), { names: summary.skipped })}</p> : null}
        </>
      )}
      {problem && !system?.isLikely ? <ProblemLine problem={problem} /> : null}
      <div className="dialogacts">
        {system?.isLikely === false ? (
          <button type="button" className="btn" disabled={opening} onClick={runAsSystem}>
            {text('open.system.run')}
          </button>
        ) : null}
        <button type="submit" className="btn primary" disabled={opening}>
          {text(opening ? 'open.opening' : 'open.run')}
        </button>
      </div>
    </form>
  );
  return system?.isLikely ? (
    <DrawingChoices parts={system.parts} problem={problem} opening={opening} run={runAsSystem}>
      {form}
    </DrawingChoices>
  ) : (
    form
  );
}
