import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import type { Problem, RecordingExtras } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { copy } from '../../base/ui/clipboard.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { saveJson } from '../../run/saving/save.ts';
import type { Session } from '../../run/state/types.ts';

type Props = { readonly session: Session; readonly extras: RecordingExtras };

/** A result as a link and as a file. The link is always shown: a frame may be refused clipboard and downloads. */
export function HandOver({ session, extras }: Props): ReactNode {
  const text = useText();
  const { simulator, store } = session;
  const { info, branch } = store.getState();
  const content = JSON.stringify(extras);
  const [made, setMade] = useState<{ readonly content: string; readonly link: string | null }>();
  const [copied, setCopied] = useState<{ readonly address: string; readonly worked: boolean }>();
  const [problem, setProblem] = useState<Problem | null>(null);
  const share = useEffectEvent(() => simulator.share(info.run, branch, -1, extras));
  useEffect(() => {
    let left = false;
    share().then(
      (link) => left || setMade({ content, link }),
      () => setProblem({ key: 'open.failed', args: {} }),
    );
    return () => {
      left = true;
    };
  }, [content]);
  const address =
    made?.content === content && made.link ? new URL(location.pathname + made.link, location.href).href : '';
  const copyLink = async (): Promise<void> => {
    if (address !== '') setCopied({ address, worked: await copy(address) });
  };
  const save = async (): Promise<void> => {
    const recording = await simulator.export(info.run, branch, -1, extras);
    setProblem(await saveJson(session, recording, `${recording.scenario.id}.result.json`));
  };
  return (
    <>
      {made?.link === null ? (
        <p>{text('lesson.link.too-long')}</p>
      ) : (
        <label className="lessonfield">
          {text('lesson.link')}
          <input className="mono" readOnly value={address} onFocus={(event) => event.target.select()} />
        </label>
      )}
      <output>
        {copied?.address === address ? text(copied.worked ? 'share.copied' : 'share.copy-by-hand') : null}
      </output>
      {problem ? <ProblemLine problem={problem} /> : null}
      <div className="dialogacts">
        <button type="button" className="btn ghost" onClick={() => void save()}>
          <Icon name="save" />
          {text('share.save')}
        </button>
        <button type="button" className="btn primary" disabled={made?.link === null} onClick={() => void copyLink()}>
          {text('share.copy')}
        </button>
      </div>
    </>
  );
}
