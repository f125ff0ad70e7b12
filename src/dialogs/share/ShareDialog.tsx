import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Problem } from '../../../workers/service/contract.ts';
import { COMMENT_LENGTH_MAX, EVENTS_MAX } from '../../../workers/core/model/recording.ts';
import { isObject, type Json } from '../../../workers/core/util/json.ts';
import { Progress } from '../../run/progress/Progress.tsx';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { LinkField } from '../../panels/share/LinkField.tsx';
import { SaveButtons } from '../../panels/share/SaveButtons.tsx';
import { isAuthoring } from '../../run/state/lesson.ts';
import { useRuns } from '../../run/state/runs.ts';
import { isBeyondRecording } from '../../run/state/view-state.ts';
import type { Session, SessionState, RunDialogProps } from '../../run/state/types.ts';
import { shareLinkOf } from '../../run/saving/link.ts';
import { copy } from '../../base/ui/clipboard.ts';
import { EmbedCode } from './EmbedCode.tsx';
import { LINK_LENGTH_MAX } from './limits.ts';
import { saveRecording, saveScenario } from '../../run/saving/save.ts';
import '../../panels/share/share.css';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { ShareProblems } from './ShareProblems.tsx';

type Made =
  | { readonly kind: 'making' }
  | {
      readonly kind: 'link';
      readonly address: string;
      readonly copied: boolean;
      /** Whether the link holds all runs on the page. */
      readonly all: boolean;
    }
  /** The run is too long for a link. */
  | { readonly kind: 'too-long' }
  | { readonly kind: 'failed' };

/** Shares the current run with a comment for the recipient: as a link on the clipboard, or as a file. */
export function ShareDialog({ session, close }: RunDialogProps): ReactNode {
  const text = useText();
  const [made, setMade] = useState<Made>({ kind: 'making' });
  const runs = useRuns(session);
  const { store } = runs[0]?.session ?? session;
  const [comment, setComment] = useState(() => ownComment(store.getState()));
  // Text that was typed just before may begin to run while the dialog is open.
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const [stopped, setStopped] = useState(false);
  const write = (sentence: string): void => {
    setStopped(false);
    setComment(sentence);
    // The store saves the comment with the run.
    store.setState({ comment: sentence });
  };
  const letter = runs.find((run) => run.session === session)?.letter ?? null;
  const [madeWith, setMadeWith] = useState<string | null>(null);
  const [saving, setSaving] = useState(false);
  const stop = (): void => {
    setStopped(true);
    stopDigest(session);
  };
  const save = (): Promise<Problem | null> => {
    setSaving(true);
    return saveRecording(runs, comment).finally(() => setSaving(false));
  };

  useEffect(() => {
    // Pause, so that the link has the position that the user sees.
    session.player.pause();
    let left = false;
    const make = async (): Promise<Made> => {
      const all = await shareLinkOf(runs, comment);
      const address = all ?? (runs.length > 1 ? await shareLinkOf([{ session, letter: null }], comment) : null);
      if (address === null) return { kind: 'too-long' };
      return { kind: 'link', address, copied: !left && (await copy(address)), all: all !== null };
    };
    const show = (result: Made): void => {
      if (left) return;
      setMade(result);
      setMadeWith(comment);
    };
    make().then(show, () => show({ kind: 'failed' }));
    return () => {
      left = true;
      stopDigest(session);
    };
  }, [session, runs, comment, scenario]);

  return (
    <Dialog title={text('share.title')} close={close}>
      {runs.some((run) => holdsRealTraffic(run.session.store.getState())) ? <p>{text('share.captured')}</p> : null}
      <ShareProblems session={session} />
      {made.kind === 'making' ? (
        <>
          <output>{text('share.making')}</output>
          <div className="sharelink" />
        </>
      ) : null}
      {made.kind === 'link' ? <LinkField address={made.address} copied={made.copied} /> : null}
      {made.kind === 'link' ? <EmbedCode address={made.address} session={session} /> : null}
      {made.kind === 'too-long' ? (
        <output>{text('share.too-long', { maximum: formatCount(LINK_LENGTH_MAX) })}</output>
      ) : null}
      {made.kind === 'failed' ? <ProblemLine problem={{ key: 'open.failed', args: {} }} /> : null}
      {madeWith !== comment || saving ? <Progress simulator={session.simulator} task="digest" stop={stop} /> : null}
      {stopped ? <p role="alert">{text('share.stopped')}</p> : null}
      <label className="sharecomment">
        {text('share.comment')}
        <input
          type="text"
          autoComplete="off"
          maxLength={COMMENT_LENGTH_MAX}
          placeholder={text('share.comment.example')}
          value={comment}
          onChange={(event) => write(event.target.value)}
        />
      </label>
      {letter ? <p>{text(made.kind === 'link' && !made.all ? 'share.one' : 'share.both', { run: letter })}</p> : null}
      <p className="muted">
        {text(isAuthoring(store.getState()) ? 'share.what.lesson' : 'share.what')} {text('share.files')}
      </p>
      {runs.some((run) => isBeyondRecording(run.session)) ? (
        <p>{text('share.late', { step: formatCount(EVENTS_MAX - 1) })}</p>
      ) : null}
      <SaveButtons scenario={() => saveScenario(session)} recording={save} primary={made.kind === 'too-long'} />
    </Dialog>
  );
}

/** Whether the run holds real traffic: a capture, a simulation of one, or the keys of a log's requests. */
function holdsRealTraffic({ info: { isCapture, scenario } }: SessionState): boolean {
  const hasKeys = (value: Json): boolean =>
    Array.isArray(value) && value.some((item) => isObject(item) && 'time' in item && 'key' in item);
  const settings = scenario.processes.flatMap(({ config }) => (isObject(config) ? Object.values(config) : []));
  return isCapture === true || scenario.source?.document['recorded'] !== undefined || settings.some(hasKeys);
}

/** Somebody else's comment is not passed on. */
function ownComment({ comment = '', info: { recorded } }: SessionState): string {
  return recorded && !recorded.own && comment === recorded.comment ? '' : comment;
}

/** Cancels the digest, so that a pending link or file is made without one. A crash is reported elsewhere. */
function stopDigest({ simulator }: Session): void {
  simulator.stop('digest').catch(() => {});
}
