import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { longNames } from '../../run/state/session-names.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import type { LinkMarksProps } from '../shared/stage-view.ts';
import { brokenTreeLinks, routeLooks, type RouteLook } from './routes.ts';
import './routes.css';

/** After a fault: draws the route that the summary describes, with its broken part and its former path. */
export function BrokenRoutes({ session, stage }: LinkMarksProps): ReactNode {
  const text = useText();
  const rerouting = useStore(session.store, ({ followed }) => followed?.rerouting);
  // The route of a scenario's own traffic is drawn all the time, and only its broken part is added here.
  const hasOwnRoute = useStore(session.store, ({ info }) => info.route);
  // Where the width of a link is its load, a route drawn over it would read as traffic.
  const showsLoads = useStore(session.store, ({ info }) => info.loads);
  const story = showsLoads || (hasOwnRoute && !rerouting?.carriesTraffic) ? null : rerouting?.example;
  const frame = useFrame(session);
  const ofStory = story && frame ? [...routeLooks(story, rerouting!.neighbours, frame.playhead.event, frame)] : [];
  const looks = new Map(ofStory.filter(([, look]) => !hasOwnRoute || look === 'broken'));
  for (const link of frame ? brokenTreeLinks(frame) : []) if (!looks.has(link)) looks.set(link, 'broken');
  const drawn = JSON.stringify([...looks]);
  useEffect(() => {
    const wanted = new Map<string | undefined, RouteLook>(JSON.parse(drawn) as [string, RouteLook][]);
    const all = [...(stage.current?.querySelectorAll<SVGGElement>('g.ln') ?? [])];
    const marked = all.filter(({ dataset }) => wanted.has(dataset['link']));
    for (const { dataset } of marked) dataset['rerouting'] = wanted.get(dataset['link']);
    return () => {
      for (const { dataset } of marked) delete dataset['rerouting'];
    };
  }, [drawn, stage, frame?.topology]);
  const shown = new Set(looks.values());
  if (shown.size === 0) return null;
  const ends = story ? { from: story.from, to: story.to } : {};
  const names = { taken: 'route', broken: 'broken', old: 'old' } as const;
  return (
    <ul className="routekey only-desk">
      {(['taken', 'broken', 'old'] as const)
        .filter((look) => shown.has(look))
        .map((look) => (
          <li key={look} data-rerouting={look}>
            {text(`consequence.key.${names[look]}`, ends, longNames(session))}
          </li>
        ))}
    </ul>
  );
}
