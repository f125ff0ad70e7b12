import { useState, type ReactNode } from 'react';
import { textInLanguage } from '../../../workers/core/model/presentation/lesson.ts';
import { currentLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { escaped } from '../../panels/export/svg.ts';
import type { Session } from '../../run/state/types.ts';
import { hasCode } from '../../stage/useIsSheet.ts';
import { copy } from '../../base/ui/clipboard.ts';

const HEIGHT = 480;
/** The extra height for a lesson's text, and for the strip of metrics (px). */
const LESSON_HEIGHT = 120;
const METRICS_HEIGHT = 60;
/** The extra height for a lesson's code, which is below the stage on a phone (px). */
const CODE_HEIGHT = 160;

type Props = { readonly address: string; readonly session: Session };

/** The script is optional: it passes the host page's theme and language on. */
function codeOf({ address, session }: Props, metrics: boolean): string {
  const state = session.store.getState();
  const lesson = state.lesson?.closed ? undefined : state.lesson?.content;
  const language = currentLanguage();
  const title =
    (typeof lesson === 'object' && textInLanguage(language, lesson.title)) || state.info.scenario.text[language].title;
  const url = new URL(address);
  url.search = metrics ? '?embed&metrics' : '?embed';
  const lessonHeight = LESSON_HEIGHT + (hasCode(state) ? CODE_HEIGHT : 0);
  const height = HEIGHT + (lesson ? lessonHeight : 0) + (metrics ? METRICS_HEIGHT : 0);
  const size = `width="800" height="${height}" style="max-width: 100%; border: 0"`;
  return [
    `<iframe src="${escaped(url.href)}" title="${escaped(title)}" ${size} loading="lazy" allow="clipboard-write"></iframe>`,
    `<script async src="${escaped(new URL('./embed.js', url).href)}"></script>`,
  ].join('\n');
}

/** The HTML that shows a link's run inside another page. */
export function EmbedCode(props: Props): ReactNode {
  const text = useText();
  const [metrics, setMetrics] = useState(false);
  const [copied, setCopied] = useState<{ readonly code: string; readonly worked: boolean }>();
  const code = codeOf(props, metrics);
  return (
    <div className="shareform">
      <div className="sharelink">
        <button type="button" className="btn ghost" onClick={async () => setCopied({ code, worked: await copy(code) })}>
          <Icon name="code" />
          {text('share.embed.copy')}
        </button>
        <label className="sharecheck">
          <input type="checkbox" checked={metrics} onChange={(event) => setMetrics(event.target.checked)} />
          {text('share.embed.metrics')}
        </label>
      </div>
      {copied ? (
        <label className="sharecomment">
          <output>{text(copied.worked && copied.code === code ? 'share.embed.copied' : 'share.embed.code')}</output>
          <textarea
            className="mono"
            readOnly
            rows={3}
            aria-label={text('share.embed.code')}
            value={code}
            onFocus={(event) => event.target.select()}
          />
        </label>
      ) : null}
    </div>
  );
}
