import type { MouseEvent, ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { BrandMark } from '../../base/ui/icons.tsx';
import { shareLinkOf, pageAddress } from '../../run/saving/link.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';

/** Opens the whole page in a new tab, with the same run at the same moment. */
export function OpenInNetsplit({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const runs = useRuns(session);
  const open = async (click: MouseEvent): Promise<void> => {
    // Browsers allow a new tab only during the click, and the link takes a moment.
    const tab = window.open();
    if (!tab) return;
    click.preventDefault();
    tab.opener = null;
    session.player.pause();
    const link = await shareLinkOf(runs, '').catch(() => null);
    if (link === null) session.store.setState({ problem: { key: 'embed.too-long', args: {} } });
    tab.location.href = link ?? pageAddress(location.hash);
  };
  return (
    <a
      className="embedopen"
      href={pageAddress(location.hash)}
      target="_blank"
      rel="noreferrer"
      title={text('embed.open')}
      aria-label={text('embed.open')}
      onClick={(click) => void open(click)}
    >
      <BrandMark />
      <span>{text('embed.open')}</span>
    </a>
  );
}
