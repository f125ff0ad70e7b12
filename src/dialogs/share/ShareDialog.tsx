import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import type { Problem } from '../../../workers/service/contract.ts';
import { COMMENT_LENGTH_MAX, EVENTS_MAX } from '../../../workers/core/model/recording.ts';
import { Progress } from '../../run/progress/Progress.tsx';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import { isAuthoring } from '../../run/state/lesson.ts';
import { useRuns } from '../../run/state/runs.ts';
import { isBeyondRecording } from '../../run/state/view-state.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { linkOf } from '../../run/saving/link.ts';
import { copy } from '../../base/ui/clipboard.ts';
import { EmbedCode } from './EmbedCode.tsx';
import { LINK_LENGTH_MAX } from './limits.ts';
import { saveRecording, saveScenario } from '../../run/saving/save.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import './share.css';

type Made =
  | { readonly kind: 'making' }
  | {
      readonly kind: 'link';
      readonly address: string;
      readonly copied: boolean;
      /** Whether it holds all runs on the page. */
      readonly all: boolean;
    }
  /** The run is too long for a link. */
  | { readonly kind: 'too-long' }
  | { readonly kind: 'failed' };

/** The run as it is looked at, with a sentence for whoever opens it: as a link on the clipboard, or as a file. */
export function ShareDialog({ session, close }: { readonly session: Session; readonly close: () => void }): ReactNode {
  const text = useText();
  const [made, setMade] = useState<Made>({ kind: 'making' });
  const runs = useRuns(session);
  const { store } = runs[0]?.session ?? session;
  const [comment, setComment] = useState(() => ownComment(store.getState()));
  const [stopped, setStopped] = useState(false);
  const write = (sentence: string): void => {
    setStopped(false);
    setComment(sentence);
    // There it is kept with the run.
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
    // What is shared is what is seen.
    session.player.pause();
    let left = false;
    const make = async (): Promise<Made> => {
      const all = await linkOf(runs, comment);
      const link = all ?? (runs.length > 1 ? await linkOf([{ session, letter: null }], comment) : null);
      if (link === null) return { kind: 'too-long' };
      const address = new URL(link, location.href).href;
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
  }, [session, runs, comment]);

  return (
    <Dialog title={text('share.title')} close={close}>
      {made.kind === 'making' ? (
        <>
          <output>{text('share.making')}</output>
          <div className="sharelink" />
        </>
      ) : null}
      {made.kind === 'link' ? (
        <Link
          address={made.address}
          copied={made.copied}
          copyAgain={async () => setMade({ ...made, copied: await copy(made.address) })}
        />
      ) : null}
      {made.kind === 'link' ? <EmbedCode address={made.address} session={session} /> : null}
      {made.kind === 'too-long' ? (
        <output>{text('share.too-long', { maximum: formatCount(LINK_LENGTH_MAX) })}</output>
      ) : null}
      {made.kind === 'failed' ? (
        <p className="openproblem" role="alert">
          {text('open.failed')}
        </p>
      ) : null}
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

type Save = () => Promise<Problem | null>;
type SaveProps = {
  readonly scenario: Save;
  readonly recording: Save;
  /** A file is the only way. */
  readonly primary: boolean;
};

function SaveButtons({ scenario, recording, primary }: SaveProps): ReactNode {
  const text = useText();
  const [saving, setSaving] = useState(false);
  const [problem, setProblem] = useState<Problem | null>(null);
  const run = async (save: Save): Promise<void> => {
    if (saving) return;
    setSaving(true);
    // A worker that died has been told of elsewhere.
    setProblem(await save().catch(() => null));
    setSaving(false);
  };
  return (
    <>
      {saving ? <output>{text('share.saving')}</output> : null}
      {problem && !saving ? (
        <p className="openproblem" role="alert">
          {text('share.not-saved')} {text(runtimeKey(problem.key), problem.args)}
        </p>
      ) : null}
      <div className="dialogacts">
        <button type="button" className="btn ghost" onClick={() => void run(scenario)}>
          <Icon name="save" />
          {text('share.save.scenario')}
        </button>
        <button type="button" className={primary ? 'btn primary' : 'btn ghost'} onClick={() => void run(recording)}>
          <Icon name="save" />
          {text('share.save')}
        </button>
      </div>
    </>
  );
}

/** Somebody else's comment is not passed on. */
function ownComment({ comment = '', info: { recorded } }: SessionState): string {
  return recorded && !recorded.own && comment === recorded.comment ? '' : comment;
}

/** What waits for the digest is made without one. A worker that died has been told of elsewhere. */
function stopDigest({ simulator }: Session): void {
  simulator.stop('digest').catch(() => {});
}

/** Hands the link to the system's own list of apps and people. Whoever closes that list still has the link. */
function send(url: string): void {
  navigator.share({ title: document.title, url }).catch(() => {});
}

function isOwnMachine(hostname: string): boolean {
  return ['localhost', '127.0.0.1', '[::1]'].includes(hostname);
}

function Link({
  address,
  copied,
  copyAgain,
}: {
  readonly address: string;
  readonly copied: boolean;
  readonly copyAgain: () => Promise<void>;
}): ReactNode {
  const text = useText();
  const input = useRef<HTMLInputElement>(null);
  const label = useId();
  useEffect(() => input.current?.select(), []);
  return (
    <>
      <output id={label}>{text(copied ? 'share.copied' : 'share.copy-by-hand')}</output>
      <div className="sharelink">
        <input
          ref={input}
          className="mono"
          readOnly
          aria-labelledby={label}
          value={address}
          onFocus={(event) => event.target.select()}
        />
        <button type="button" className="btn primary" onClick={() => void copyAgain()}>
          {text('share.copy')}
        </button>
        {'share' in navigator ? (
          <button type="button" className="btn ghost" onClick={() => send(address)}>
            {text('share.send')}
          </button>
        ) : null}
      </div>
      {isOwnMachine(location.hostname) ? <p className="muted">{text('share.own-machine')}</p> : null}
    </>
  );
}
