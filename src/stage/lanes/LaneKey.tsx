import type { ReactNode } from 'react';
import type { Queue } from '../../../workers/core/model/presentation/process-view.ts';
import { hasText, useText } from '../../base/i18n/text.ts';
import { kindOfNode } from '../../base/protocols/appearance.ts';
import type { Frame, NodeAt, Session } from '../../run/state/types.ts';
import { KeyEntry } from '../legend/KeyEntry.tsx';
import { useOnStage } from '../legend/useOnStage.tsx';
import { SHADES } from './slots.ts';
import './logs.css';

/** The shades shown, one slot each, and the distance between the slots (px). */
const shades = [2, 3, 4, 5, 6];
const PITCH = 9;

/** The text keys of a queue's or a log's marks. A key's last two words choose the mark's look. */
function marksOfQueue(process: string, { isLog, look, cells, length, room = 0 }: Queue): readonly string[] {
  const states = cells.flatMap(({ state, attempt = 1 }) => (attempt > 1 ? [state, 'attempt'] : state));
  if (!isLog) return [...states, ...(room > length ? ['free'] : [])].map((state) => `${process}.cell.${state}`);
  return [look, ...states].map((mark) => `stage.key.log.${mark}`);
}

function marksAt({ up, processes }: NodeAt): readonly string[] {
  const { outline, isControlPlane } = kindOfNode(processes);
  const isBox = outline === 'box';
  return (up ? processes : []).flatMap(({ process, view: { queues = [], choice, line, watches, committed } }) => {
    const marks = [
      isControlPlane && 'control',
      watches && 'watch',
      committed?.some(({ offset }) => offset > 0) && 'stage.key.log.done',
      choice?.to && 'pick',
      choice?.among.some((server) => server !== choice.to) && 'cand',
      isBox && line?.length && 'waiting',
      isBox && line && (line.rate === null ? 'work' : 'served'),
    ];
    return [
      ...marks.filter((mark) => typeof mark === 'string'),
      ...queues.flatMap((each) => marksOfQueue(process, each)),
    ];
  });
}

const marksIn = ({ nodes }: Frame): readonly string[] => nodes.flatMap(marksAt);

/** The legend's entries for the marks on lanes. */
export function LaneKey({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const onStage = useOnStage(session, marksIn);
  const drawnOf = <Mark extends string>(...marks: Mark[]): Mark[] => marks.filter((mark) => onStage.includes(mark));
  return (
    <>
      {drawnOf('watch').map((mark) => (
        <KeyEntry key={mark} name={text('stage.key.watch')} width={24}>
          <path className="watch" d="M0 0H16" />
          <circle className="eye" cx="19" r="3.5" />
        </KeyEntry>
      ))}
      {[...new Map(onStage.filter(hasText).map((key) => [text(key), key])).values()].map((key) => (
        <span key={key}>
          <i className={`logmark k-blue ${key.split('.').slice(-2).join('-')}`} aria-hidden="true" />
          {text(key)}
        </span>
      ))}
      {drawnOf('pick', 'cand', 'control').map((role) => (
        <KeyEntry key={role} name={text(`stage.key.${role}`)} width={22}>
          <g className={`ln ${role}`}>
            <path className="net" d="M0 0H22" />
          </g>
        </KeyEntry>
      ))}
      {drawnOf('waiting').map((mark) => (
        <KeyEntry key={mark} name={text('stage.key.waiting', { seconds: SHADES.at(-1)! / 1e9 })} width={45}>
          {shades.map((shade, at) => (
            <rect key={shade} className={`pill o${shade}`} x={at * PITCH} y="-6.5" width="6.6" height="13" rx="2.4" />
          ))}
        </KeyEntry>
      ))}
      {drawnOf('served', 'work').map((mark) => (
        <KeyEntry key={mark} name={text(`stage.key.${mark}`)} className="line" width={26}>
          <path className="work" d="M4 -6H13V6H4A3 3 0 0 1 1 3V-3A3 3 0 0 1 4 -6z" />
          <rect className="edge" x=".5" y="-6.5" width="25" height="13" rx="3.5" />
        </KeyEntry>
      ))}
    </>
  );
}
