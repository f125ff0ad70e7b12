/** What all diagrams share: their data, their size, and their words. */
import type { ReactNode, SVGProps } from 'react';
import type { Diagram } from '../../../workers/core/model/presentation/diagram.ts';
import type { Illustration } from '../../../workers/core/model/presentation/illustration.ts';
import type { TextRef } from '../../../workers/core/model/presentation/view.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { FittedText } from '../shared/FittedText.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import './diagrams.css';

type Kind = Diagram['kind'];

/** The run's diagrams of one kind: all, or those with the node that the view's `id` names. */
export function useDiagrams<Of extends Kind>({ session, view }: StageViewProps, kind: Of) {
  const isOfKind = (diagram: Illustration): diagram is Extract<Diagram, { kind: Of }> => diagram.kind === kind;
  const { nodes: order } = session.store.getState().info.scenario.topology;
  const placeOf = ({ nodes }: Diagram) => order.findIndex(({ id }) => id === nodes[0]?.node);
  const all = (useMeasures(session, 'illustrations')?.illustrations ?? [])
    .filter(isOfKind)
    .sort((a, b) => placeOf(a) - placeOf(b));
  const named = all.filter(({ nodes }) => nodes.some(({ node }) => node === view.id));
  return named.length > 0 ? named : all;
}

export function useWords(session: Session): (words: TextRef) => string {
  const text = useText();
  return ({ key, args }) => text(runtimeKey(key), args, sessionNames(session));
}

/** In the units of a diagram, in which its smallest words are 20 high. */
export type Size = { readonly width: number; readonly height: number; readonly isNarrow: boolean };

/** On a phone, the height that is left to the button in the top corner. */
const CORNER = 36;

/** Whether the diagram is one of two, above each other. */
export function useIsLow({ session, width, height }: StageViewProps): boolean {
  return useRuns(session).length > 1 && width > 2.5 * height;
}

/** @param least the height that the diagram needs */
export function sizeFor({ width, height }: StageViewProps, least = 440): Size {
  const isNarrow = width < 1.3 * height;
  const scale = isNarrow ? Math.min(width / 560, height / (480 + CORNER)) : Math.min(width / 1000, height / least);
  return {
    width: Math.min(1400, width / scale),
    height: isNarrow ? Math.min(640, height / scale - CORNER) : Math.min(560, height / scale),
    isNarrow,
  };
}

export function Sheet({ size, children }: { readonly size: Size; readonly children: ReactNode }): ReactNode {
  const top = size.isNarrow ? CORNER : 0;
  return (
    <svg className="diagram" viewBox={`0 ${-top} ${size.width} ${size.height + top}`}>
      {children}
    </svg>
  );
}

type LabelProps = SVGProps<SVGTextElement> & { readonly text: string; readonly size?: number; readonly room?: number };

export function Label({ size = 22, room = Infinity, ...rest }: LabelProps): ReactNode {
  return <FittedText size={size} room={room} {...rest} />;
}

/** A piece of a formula. `look` is its class, such as the hue of the thing that it counts. */
export type Term = readonly [text: string, look?: string];

type FormulaProps = {
  readonly terms: readonly Term[];
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly room: number;
};

export function Formula({ terms, x, y, size, room }: FormulaProps): ReactNode {
  const fitting = (size * room) / textWidth(terms.map(([text]) => text).join(' '), size, true);
  return (
    <text className="formula" x={x} y={y} fontSize={Math.min(size, fitting)}>
      {terms.map(([text, look], at) => (
        <tspan key={at} className={look}>
          {at > 0 ? ` ${text}` : text}
        </tspan>
      ))}
    </text>
  );
}

export function Cross({
  x,
  y,
  arm = 10,
}: {
  readonly x: number;
  readonly y: number;
  readonly arm?: number;
}): ReactNode {
  return (
    <path className="cross" d={`M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`} />
  );
}
