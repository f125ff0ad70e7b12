import { useRef, useState, type ReactNode } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { useInView } from '../../base/util/useInView.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { usePoster } from './posters.ts';
import { Thumbnail } from './Thumbnail.tsx';

type Props = { readonly simulator: Simulator; readonly of: Scenario | RecentRun };

/** The hue of the first message kind of the topmost protocol that is not a workload. */
function hueOf({ processes }: Scenario): string {
  const subject = processes.map(({ protocol }) => appearanceOf(protocol)).findLast((each) => !each?.workload);
  return Object.values(subject?.glyphs ?? {}).find(({ hue }) => hue !== 'slate')?.hue ?? 'blue';
}

/** Laying a network out and running it take time, so a card gets its picture when it first comes into view. */
export function CardPicture({ simulator, of: subject }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const isInView = useInView(box);
  const [wasSeen, setWasSeen] = useState(false);
  if (isInView && !wasSeen) setWasSeen(true);
  const poster = usePoster(simulator, subject, isInView);
  const scenario = 'recording' in subject ? (poster?.scenario ?? subject.recording.scenario) : subject;
  return (
    <div ref={box} className={`thumb k-${hueOf(scenario)}`}>
      {wasSeen && scenario.topology.nodes.length > 0 ? <Thumbnail scenario={scenario} poster={poster} /> : null}
    </div>
  );
}
