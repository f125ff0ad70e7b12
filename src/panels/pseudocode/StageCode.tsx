import type { ReactNode } from 'react';
import { shownArgs } from '../../../workers/core/model/event.ts';
import { useLanguage } from '../../base/i18n/text.ts';
import { TemplateText } from '../../base/i18n/Text.tsx';
import { textWidth, type Size } from '../../stage/layout/geometry.ts';
import type { StageViewProps } from '../shared/stage-view.ts';
import { Code } from './ListingView.tsx';
import type { Position } from './position.ts';
import { useAlgorithm, type RunWithCode } from './useAlgorithm.ts';
import { WithCode } from './WithCode.tsx';
import './stage-code.css';

/** The height of a line, and of the formula above the lines (em), as in the styles. */
const [LINE, FORMULA] = [1.8, 5];

/** The whole listing that ran last, as large as its room allows, below its formula with the numbers of this step. */
export function StageCode({ session, width, height }: StageViewProps): ReactNode {
  return <WithCode session={session}>{(run) => <Listing run={run} width={width} height={height} />}</WithCode>;
}

function Listing({ run, width, height }: Size & { readonly run: RunWithCode }): ReactNode {
  const language = useLanguage();
  const { listings, position } = useAlgorithm(run);
  const listing = listings.find(({ lines }) => position && lines.includes(position.line)) ?? listings[0];
  if (!listing) return null;
  const { lines, formula } = listing;
  const widths = lines.map(({ code }) =>
    textWidth(
      (typeof code === 'string' ? code : code[language]).replaceAll(/^ +/g, (indent) => '0'.repeat(indent.length)),
      1,
    ),
  );
  const fontSize = Math.min(
    26,
    width / (Math.max(...widths) + 1.5),
    height / (lines.length * LINE + (formula ? FORMULA : 0)),
  );
  return (
    <div className="stagecode" style={{ fontSize }}>
      {formula ? (
        <p>
          <span>{formula}</span>
          <b>{position ? <Worked position={position} /> : null}</b>
        </p>
      ) : null}
      <ol>
        {lines.map((line, at) => (
          <li key={at} aria-current={line === position?.line ? 'step' : undefined}>
            <Code line={line} />
          </li>
        ))}
      </ol>
    </div>
  );
}

function Worked({ position: { line, note } }: { readonly position: Position }): ReactNode {
  const args = Object.fromEntries(Object.entries(shownArgs(note.args)).map(([slot, value]) => [slot, value ?? '∞']));
  return line.worked ? <TemplateText text={line.worked} args={args} /> : null;
}
