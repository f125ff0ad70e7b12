import type { ReactNode } from 'react';
import type { LadderPacket } from '../../../workers/core/model/presentation/chart.ts';
import { labelWidth } from '../charts/dimensions.ts';
import type { Scale } from '../charts/scales.ts';

type Props = {
  readonly bands: readonly LadderPacket[];
  readonly x: Scale;
  readonly top: number;
  readonly height: number;
};

/**
 * Packets between two rows. A band's width is the transmission time, and its slope the propagation delay. A reply is a
 * dashed line.
 */
export function Ladder({ bands, x, top, height }: Props): ReactNode {
  const [from = 0, until = 0] = x.domain();
  return (
    <g className="ladder" transform={`translate(0 ${top})`}>
      {bands.map((band, at) =>
        band.ends < from || band.leaves > until ? null : <Rung key={at} band={band} x={x} height={height} />,
      )}
    </g>
  );
}

type RungProps = Pick<Props, 'x' | 'height'> & { readonly band: LadderPacket };

function Rung({ band, x, height }: RungProps): ReactNode {
  const { down, isAnswer, text, leaves, transmission, ends, part } = band;
  const [start, end] = down ? [0, part * height] : [height, (1 - part) * height];
  const width = x(leaves + transmission) - x(leaves);
  const last = Math.max(x(ends), x(leaves) + width);
  return (
    <>
      <path
        className={isAnswer ? 'answer' : 'band'}
        d={
          isAnswer
            ? `M${x(leaves)} ${start}L${last} ${end}`
            : `M${x(leaves)} ${start}h${width}L${last} ${end}h${-width}z`
        }
      />
      {part === 1 && width > labelWidth(text) + 10 ? (
        <text x={(x(leaves) + last) / 2} y={height / 2 + 4}>
          {text}
        </text>
      ) : null}
      {part < 1 ? <path className="cross" d={`M${last - 4} ${end - 4}l8 8m0-8l-8 8`} /> : null}
    </>
  );
}
