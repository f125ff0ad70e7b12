import type { ReactNode } from 'react';
import type { ThroughputDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { formatCount, formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { classes } from '../../stage/scene/classes.ts';
import { expectedShare, formatSize } from './formulas.ts';
import type { Box } from './delivery-layout.ts';
import { linkBetween, NodeShape, Packets, Wire } from './network.tsx';
import { useNow } from './now.ts';
import { Cross, Formula, Label, Sheet, sizeFor, type DiagramProps, useWords, type Term } from './Sheet.tsx';

/** A tile for each message, and the two fractions that count them. The mark names one of these, and dims the other. */
export function Throughput(props: DiagramProps<ThroughputDiagram>): ReactNode {
  const { diagrams, view } = props;
  const size = sizeFor(props);
  const [columns, rows] = size.isNarrow ? [1, diagrams.length] : [diagrams.length, 1];
  const whole = { ...size, height: Math.max(size.height, 340 * rows) };
  const [width, height] = [whole.width / columns, whole.height / rows];
  return (
    <Sheet {...whole}>
      {diagrams.map((diagram, at) => (
        <g key={at} transform={`translate(${(at % columns) * width} ${(at % rows) * height})`}>
          {at > 0 ? <path className="divider" d={rows > 1 ? `M24 0H${width - 24}` : `M0 24V${height - 24}`} /> : null}
          <Panel diagram={diagram} width={width} height={height} mark={view.mark} />
        </g>
      ))}
    </Sheet>
  );
}

type Props = {
  readonly diagram: ThroughputDiagram;
  readonly width: number;
  readonly height: number;
  readonly mark: unknown;
};

function Panel({ diagram, width, height, mark }: Props): ReactNode {
  const now = useNow();
  const [text, words] = [useText(), useWords()];
  const [sender, receiver] = diagram.nodes;
  const link = linkBetween(now, sender.node, receiver.node);
  const margin = Math.max(20, (width - 900) / 2);
  const [y, line] = height < 420 ? [66, 36] : [88, 48];
  const course = { from: sender.node, start: { x: margin + 160, y }, end: { x: width - margin - 160, y } };
  const { repeated, pending, bytes, delivered, overflowed } = diagram;
  const title: Term[] = [[words(diagram.title), 'term']];
  if (overflowed > 0) title.push(['·'], [text('diagrams.overflowed', { count: overflowed }), 'term is-bad']);
  const loss = link?.state.directions[link.spec.ends.indexOf(sender.node)]?.loss ?? 0;
  const remarks = [
    delivered > 0 && text('diagrams.each', { size: formatSize(Math.round(bytes / delivered)) }),
    repeated > 0 && text('diagrams.repeated', { count: repeated }),
    loss > 0 && delivered > 0 && text('diagrams.by-loss', { sum: expectedShare(loss, diagram.attempts) }),
    pending > 0 && text('diagrams.pending', { count: pending }),
  ];
  return (
    <>
      <Formula terms={title} x={width / 2} y={y / 2 - 14} size={28} room={width - 12} />
      {link ? <Wire link={link} course={course} /> : null}
      {link ? <Packets link={link} course={course} /> : null}
      <NodeShape {...sender} x={margin + 80} y={y} width={160} height={line + 2} />
      <NodeShape {...receiver} x={width - margin - 80} y={y} width={160} height={line + 2} />
      <Tiles
        messages={diagram.messages}
        x={margin}
        y={y + line - 8}
        width={width - 2 * margin}
        height={height - y - 3 * line - 34}
      />
      <Label
        className="quiet"
        x={width / 2}
        y={height - 2 * line - 26}
        size={20}
        room={width - 20}
        text={remarks.filter(Boolean).join(' · ')}
      />
      {(['throughput', 'reliability'] as const).map((name, at) => (
        <g key={name} className={mark !== undefined && mark !== name ? 'is-dim' : undefined}>
          <Formula
            terms={[[`${text(`diagrams.${name}`)} =`], ...termsOf(diagram, text)[name]]}
            x={width / 2}
            y={height - 8 - (1.5 - at) * line}
            size={width > 800 ? 36 : 28}
            room={width - 72}
          />
        </g>
      ))}
    </>
  );
}

function termsOf({ bytes, time, delivered, lost }: ThroughputDiagram, text: ReturnType<typeof useText>) {
  const rate = time === 0 ? '?' : `${formatSize(Number(((bytes * SECOND) / time).toPrecision(3)))}/s`;
  const sent = delivered + lost;
  const throughput: Term[] = [
    [formatSize(bytes), 'term k-blue'],
    ['÷'],
    [formatDuration(time), 'term'],
    ['='],
    [rate, 'term'],
  ];
  const reliability: Term[] = [
    [text('diagrams.delivered', { count: formatCount(delivered) }), 'term k-blue'],
    ['÷'],
    [text('diagrams.sent', { count: formatCount(sent) }), 'term'],
    ['='],
    [sent === 0 ? '?' : `${formatNumber(Math.floor((1000 * delivered) / sent) / 10)}%`, 'term'],
  ];
  return { throughput, reliability };
}

/** Rows of ten or more, as large as the room allows. A dot marks each repetition. */
function Tiles({ messages, x, y, width, height }: Box & Pick<ThroughputDiagram, 'messages'>): ReactNode {
  const pitchOf = (columns: number) =>
    Math.min(56, width / columns, height / Math.ceil(Math.max(40, messages.length) / columns));
  const columns = [10, 20, 25, 40].reduce((best, each) => (pitchOf(each) > pitchOf(best) + 6 ? each : best));
  const pitch = pitchOf(columns);
  const [left, side] = [x + (width - columns * pitch) / 2, 0.88 * pitch];
  return messages.map(({ number, outcome, attempts }, at) => (
    <g
      key={at}
      className={classes('tile k-blue', {
        'is-solid': outcome === 'delivered',
        'is-hollow': outcome === 'pending',
        'is-lost': outcome === 'lost',
      })}
      transform={`translate(${left + ((at % columns) + 0.5) * pitch} ${y + (Math.floor(at / columns) + 0.5) * pitch})`}
    >
      <rect x={-side / 2} y={-side / 2} width={side} height={side} rx={side / 5} />
      {outcome === 'lost' ? (
        <Cross x={0} y={0} arm={side / 5} />
      ) : side >= 30 ? (
        <Label size={20} room={side - 6} text={String(number)} />
      ) : null}
      {attempts > 1 ? <circle className="repeat" cx={0.4 * side} cy={-0.4 * side} r={side / 5} /> : null}
    </g>
  ));
}
