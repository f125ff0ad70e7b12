import { useMemo, type ComponentType, type ReactNode } from 'react';
import type { Diagram } from '../../../workers/core/model/presentation/diagram.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { useFrame, usePlayheadTime } from '../../run/state/useFrame.ts';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { Bytes } from './Bytes.tsx';
import { Delivery } from './Delivery.tsx';
import { Majorities } from './Majorities.tsx';
import { Maps } from './Maps.tsx';
import { NowContext } from './now.ts';
import { Queues } from './Queues.tsx';
import type { DiagramProps } from './Sheet.tsx';
import { Throughput } from './Throughput.tsx';
import { Timing } from './Timing.tsx';
import { Turns } from './Turns.tsx';
import { useAwaited } from './useAwaited.ts';

const drawings: { readonly [Each in Diagram as Each['kind']]: ComponentType<DiagramProps<Each>> } = {
  timing: Timing,
  delivery: Delivery,
  bytes: Bytes,
  throughput: Throughput,
  majorities: Majorities,
  turns: Turns,
  maps: Maps,
  queues: Queues,
};

/** The nodes of a diagram of messages, of which a run can have several side by side. */
const nodesOf = (diagram: Diagram): readonly string[] =>
  'nodes' in diagram ? diagram.nodes.map(({ node }) => node) : [];

/** The run's diagrams of the view's kind: all, or those with the node that the view's `id` names. */
export function DiagramView(props: StageViewProps): ReactNode {
  const { session, view } = props;
  const measures = useMeasures(session, 'diagrams');
  const [frame, time, awaited] = [useFrame(session), usePlayheadTime(session), useAwaited(session)];
  const now = useMemo(() => frame && { session, frame, time, awaited }, [session, frame, time, awaited]);
  if (!measures || !now) return null;
  const placeOf = (diagram: Diagram) => now.frame.nodes.findIndex(({ spec }) => spec.id === nodesOf(diagram)[0]);
  // The kernel lists the last cluster first.
  const all = (measures.diagrams ?? [])
    .filter(({ kind }) => kind === view.kind)
    .toReversed()
    .sort((a, b) => placeOf(a) - placeOf(b));
  const named = all.filter((each) => nodesOf(each).some((node) => node === view.id));
  const diagrams = named.length > 0 ? named : all;
  const [diagram] = diagrams;
  if (!diagram) return <NothingYet session={session} view={view} />;
  // The compiler cannot tie a drawing to the kind by which it is found.
  const Drawing = drawings[diagram.kind] as ComponentType<DiagramProps<Diagram>>;
  return (
    <NowContext value={now}>
      <Drawing {...props} diagram={diagram} diagrams={diagrams} />
    </NowContext>
  );
}
