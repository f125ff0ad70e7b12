import { useMemo, type ComponentType, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { RunsContext } from '../../run/state/runs.ts';
import type { StageViewProps } from '../shared/stage-view.ts';
import { useOriginal } from './useOriginal.ts';

/** The least room for one of two views, the height of its heading, and the gap between them (px). */
const [WIDTH_MIN, HEIGHT_MIN, HEADING, GAP] = [340, 150, 22, 12];

type Props = StageViewProps & { readonly Body: ComponentType<StageViewProps> };

/** A view, and after a suggested change also the same view of the original run, at the same time and scale. */
export function Contrast({ Body, ...props }: Props): ReactNode {
  const text = useText();
  const { session, view, width, height } = props;
  const isBeside = width >= 2 * WIDTH_MIN + GAP;
  const half = isBeside ? { width: (width - GAP) / 2, height } : { width, height: (height - GAP) / 2 };
  const original = useOriginal(session, isBeside || half.height >= HEIGHT_MIN);
  const runs = useMemo(
    () => (original ? [session, original] : []).map((each) => ({ session: each, letter: null })),
    [session, original],
  );
  if (!original) return <Body {...props} />;
  return (
    <RunsContext value={runs}>
      <div className="contrast">
        {(['without', 'with'] as const).map((side) => (
          <div key={side} data-side={side} style={half}>
            <p>{text(`stage-view.${side}`)}</p>
            <div>
              <Body
                session={side === 'with' ? session : original}
                view={view}
                width={half.width}
                height={half.height - HEADING}
              />
            </div>
          </div>
        ))}
      </div>
    </RunsContext>
  );
}
