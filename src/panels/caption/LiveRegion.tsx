import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';

/** The lines to announce, each with its run if there are two, and their weight (0 to 100). */
export type Announcement = {
  readonly lines: readonly { readonly run: string | null; readonly line: Sentence }[];
  readonly weight: number;
};

type Props = {
  readonly session: Session;
  readonly announcement: Announcement | null;
  readonly names: DisplayNames;
  readonly urgent: boolean;
};

/** During playback: the minimum interval between announcements (ms), and the minimum weight announced. */
const PAUSE = 2000;
const WEIGHTY = 90;

/** Announces the caption to a screen reader: every step while paused, only important steps while playing. */
export function LiveRegion({ session, announcement, names, urgent }: Props): ReactNode {
  const [spoken, setSpoken] = useState('');
  const last = useRef(-Infinity);
  useEffect(() => {
    if (!announcement) return;
    const { playing, showsKeyStep } = session.store.getState();
    // The list of key steps announces its own.
    if (showsKeyStep && !urgent) return;
    const now = performance.now();
    if (playing && (announcement.weight < WEIGHTY || now - last.current < PAUSE)) return;
    last.current = now;
    setSpoken(
      announcement.lines
        .map(
          ({ run, line }) =>
            (run === null ? '' : translate('caption.of', { run })) + translate(line.key, line.args, names),
        )
        .join(' '),
    );
  }, [session, announcement, names, urgent]);
  return (
    <div className="unseen">
      <p aria-live="polite">{urgent ? '' : spoken}</p>
      <p aria-live="assertive">{urgent ? spoken : ''}</p>
    </div>
  );
}
