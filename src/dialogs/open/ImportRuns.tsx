import { useState, type ReactNode } from 'react';
import type { Simulator } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { announceRuns, askForPersistence } from '../../run/persistence/run-changes.ts';
import { importRuns, type Imported } from '../../run/persistence/runs-file.ts';
import { awaitedCode } from '../../run/code/awaited-code.ts';
import { CodeConsent } from './CodeConsent.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';

type Props = {
  readonly file: File;
  readonly count: number;
  readonly simulator: Pick<Simulator, 'readRecording'>;
  readonly close: () => void;
};

/** The maximum number of skipped runs that are named. */
const NAMED_MAX = 5;

/** A file of exported runs: they are added to the gallery. */
export function ImportRuns({ file, count, simulator, close }: Props): ReactNode {
  const text = useText();
  const [state, setState] = useState<'asking' | 'adding' | 'failed' | Imported>('asking');
  const [asked, setAsked] = useState<{ readonly code: string; readonly answer: (agreed: boolean) => void } | null>(
    null,
  );
  /** A run with code is validated by running the code, so the reader is asked first. */
  const readRecording: Simulator['readRecording'] = async (recording) => {
    const read = await simulator.readRecording(recording);
    const code = read.ok ? undefined : awaitedCode(read.problem);
    if (code === undefined) return read;
    const agreed = await new Promise<boolean>((answer) => setAsked({ code, answer }));
    setAsked(null);
    return agreed ? readRecording(recording) : read;
  };
  const add = async (): Promise<void> => {
    setState('adding');
    askForPersistence();
    const imported = await importRuns(file, { readRecording }).catch(() => 'failed' as const);
    announceRuns();
    if (imported === 'failed' || imported.count < count || imported.failures.length > 0) return setState(imported);
    close();
    location.hash = '#/';
  };
  if (asked) {
    return <CodeConsent code={asked.code} agreed={() => asked.answer(true)} declined={() => asked.answer(false)} />;
  }
  return (
    <>
      <p>{text('open.runs', { count })}</p>
      {state === 'failed' ? <ProblemLine problem={{ key: 'open.unreadable', args: {} }} /> : null}
      {typeof state === 'object' ? (
        <div className="openproblem" role="alert">
          <p>{text('open.runs.some', { added: state.count, all: count })}</p>
          {state.failures.slice(0, NAMED_MAX).map(({ line, problem }) => (
            <p key={line}>{text('open.runs.line', { line, problem: text(runtimeKey(problem.key), problem.args) })}</p>
          ))}
        </div>
      ) : null}
      <div className="dialogacts">
        <button type="button" className="btn primary" disabled={state === 'adding'} onClick={() => void add()}>
          {text(state === 'adding' ? 'open.opening' : 'open.run')}
        </button>
      </div>
    </>
  );
}
