import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Problem } from '../../../workers/service/contract.ts';
import { algorithmCode } from '../../../workers/core/model/scenario.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { download } from '../../base/ui/download.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { currentDraft } from '../../run/state/drafts.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { invariantText } from '../../run/checks/violations.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** A problem of the page itself, in one sentence, with buttons to recover. */
export function ProblemBanner({ session }: { readonly session: Session }): ReactNode {
  return (
    <>
      <Failure session={session} />
      <Interruption session={session} />
      <Unstored session={session} />
    </>
  );
}

/** Says where Stop has interrupted the run, and offers to continue to the target. */
function Interruption({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const interrupted = useStore(session.store, (state) => state.interrupted);
  if (!interrupted) return null;
  return (
    <div className="trouble" role="alert">
      <p>{text('caption.interrupted', { step: formatCount(interrupted.event) })}</p>
      <button type="button" className="btn primary" onClick={interrupted.resume}>
        {text('caption.resume')}
      </button>
      <IconButton icon="close" name={text('kit.close')} onClick={() => session.store.setState({ interrupted: null })} />
    </div>
  );
}

/** Shown while the browser refuses to store the run. A recording holds no draft, so a draft is a separate file. */
function Unstored({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { store } = session;
  const runs = useRuns(session);
  const unstored = useStore(store, (state) => state.unstored);
  const draft = useStore(store, (state) => (state.unstored ? (currentDraft(state) ?? state.drafts.at(-1)) : undefined));
  if (!unstored) return null;
  const { scenario } = store.getState().info;
  const file = `${scenario.id}.${algorithmCode(scenario) === undefined ? 'yaml' : 'ts'}`;
  return (
    <div className="trouble unstored" role="alert">
      <Icon name="warning" />
      <p>{text('app.not-kept')}</p>
      {draft ? (
        <button type="button" className="btn primary" onClick={() => download(new Blob([draft.text]), file)}>
          {text('app.save-draft')}
        </button>
      ) : null}
      <button
        type="button"
        className="btn primary"
        onClick={() => void session.waitFor('digest', () => save(session, runs))}
      >
        {text('share.save')}
      </button>
      <IconButton icon="close" name={text('kit.close')} onClick={() => store.setState({ unstored: false })} />
    </div>
  );
}

function Failure({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const told = useStore(session.store, (state) => state.problem);
  const halted = useStore(session.store, (state) => state.index?.problem ?? null);
  const stoppedAt = useStore(session.store, (state) => state.stoppedAt);
  // After the user's code was stopped, the worker restarts automatically.
  if (stoppedAt !== null && told?.key !== 'code.stopped') {
    return (
      <div className="trouble" role="alert">
        <p>{text('caption.stopped', { step: formatCount(Math.max(0, stoppedAt)) })}</p>
        <button type="button" className="btn primary" onClick={() => void session.restartWorker()}>
          {text('caption.restart-from-there')}
        </button>
      </div>
    );
  }
  const problem = told ?? halted;
  if (!problem) return null;
  const sentences = [problem, ...(told?.because ? [told.because] : []), ...(told?.findings ?? [])];
  return (
    <div className="trouble" role="alert">
      <Icon name="warning" />
      <p>{sentences.map((sentence) => sentenceOf(sentence, text)).join(' ')}</p>
      <IconButton icon="close" name={text('kit.close')} onClick={() => session.store.setState({ problem: null })} />
    </div>
  );
}

function sentenceOf({ key, args }: Problem, text: Translate): string {
  const { invariant } = args;
  return text(
    runtimeKey(key),
    typeof invariant === 'string' ? { ...args, invariant: `“${invariantText(invariant, text)}”` } : args,
  );
}

async function save(session: Session, runs: readonly RunOnPage[]): Promise<void> {
  const { saveRecording } = await importWithRetry(() => import('../../run/saving/save.ts'));
  const because = await saveRecording(runs);
  if (because) session.store.setState({ problem: { key: 'share.not-saved', args: {}, because } });
}
