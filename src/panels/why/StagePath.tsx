import { useEffect, type ReactNode } from 'react';
import type { LinkMarksProps } from '../shared/stage-view.ts';
import { useWhy } from './reasons.ts';

/**
 * Marks on the network the links that the messages of a causal chain took, and the link on which a message was lost.
 */
export function StagePath({ session, stage }: LinkMarksProps): ReactNode {
  const course = useWhy(session)?.course;
  useEffect(() => {
    const links = [...(stage.current?.querySelectorAll<SVGGElement>('g.ln') ?? [])];
    for (const element of links) {
      const link = element.dataset['link'] ?? '';
      const way = course?.links.includes(link) ? 'taken' : course?.lost.includes(link) ? 'lost' : null;
      if (way) element.dataset['way'] = way;
    }
    return () => {
      for (const element of links) delete element.dataset['way'];
    };
  }, [course, stage]);
  return null;
}
