import type { ReactNode } from 'react';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import type { Measures } from '../../../workers/service/contract.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import type { Poster } from './posters.ts';

const writeTime = (time: number): string => formatDuration(Number(time.toPrecision(3)));

/** Rounded down, so that a run with a loss never reads 100%. */
function writeFigures(measures: Measures | null | undefined, text: Translate): string | null {
  const { delayP99Ms = null, reliability = null } = measures?.work?.headline ?? {};
  if (delayP99Ms === null || reliability === null) return null;
  const share = `${Math.floor(1000 * reliability) / 10}%`;
  return text('gallery.result', { delay: writeTime(delayP99Ms * MILLISECOND), share });
}

/** The delay and reliability of a pictured run so far, and those of the run that it is compared with. */
export function ResultFigures({ poster: { result, beside } }: { readonly poster: Poster }): ReactNode {
  const text = useText();
  const [first, second] = [result, beside].map((measures) => writeFigures(measures, text));
  if (!result || !first) return null;
  return (
    <div className="outcome" aria-hidden="true">
      <span>{text('gallery.result.at', { time: writeTime(result.time) })}</span>
      <b>{second ? `A: ${first}` : first}</b>
      {second ? <b>B: {second}</b> : null}
    </div>
  );
}
