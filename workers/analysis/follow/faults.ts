/** Finds the faults that may explain a unit's fate: those at the place where it is held, and none from elsewhere. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import { facts } from './sentences.ts';

/** A sentence with the values of its slots. */
export type WordedFact = { readonly says: InEachLanguage; readonly args: NoteArgs };

export const isFault = (reason: object): reason is WordedFact =>
  'says' in reason && [facts.down, facts.paused, facts.cut].some((says) => says === reason.says);

/** A fault of several nodes or links, narrowed to those of `ids`; nothing if it has none of them. */
export function narrowFault({ says, args }: WordedFact, ids: readonly string[]): WordedFact[] {
  return Object.entries(args).flatMap(([slot, named]) => {
    const own = ids.filter((id) => [named].flat().includes(id));
    return own.length > 0 ? { says, args: { [slot]: own } } : [];
  });
}

type Links = Kernel['world']['links'];

const linksOf = ({ world }: Kernel): Links => world.links.filter(({ removed }) => !removed);

const isCut = ({ cut }: Links[number]): boolean => cut.some((place) => place !== null);

function listFaultsAt({ worldView }: Kernel, nodes: readonly string[], links: Links): WordedFact[] {
  const near = worldView.nodes.filter((node) => nodes.includes(node));
  const down = near.filter((node) => !worldView.isUp(node));
  const paused = near.filter((node) => worldView.isPaused(node));
  const cut = links.filter(isCut);
  return [
    ...(down.length > 0 ? [{ says: facts.down, args: { node: down } }] : []),
    ...(paused.length > 0 ? [{ says: facts.paused, args: { node: paused } }] : []),
    ...(cut.length > 0 ? [{ says: facts.cut, args: { link: cut.map(({ spec }) => spec.id) } }] : []),
  ];
}

export function findCutLink(kernel: Kernel, ends: readonly unknown[]): string | undefined {
  const between = linksOf(kernel).filter(({ spec }) => spec.ends.every((end) => ends.includes(end)));
  return between.find(isCut)?.spec.id;
}

/** The faults at some nodes, their links and their neighbours. */
export function listFaults(kernel: Kernel, reached: readonly string[]): WordedFact[] {
  const links = linksOf(kernel).filter(({ spec }) => spec.ends.some((end) => reached.includes(end)));
  return listFaultsAt(kernel, [...reached, ...links.flatMap(({ spec }) => spec.ends)], links);
}

/** The faults around the node that a reason names, or between its nodes. Without a direct link, that may be anywhere. */
export function listFaultsNamed(kernel: Kernel, args: NoteArgs): WordedFact[] {
  const { nodes } = kernel.worldView;
  // A message's origin is part of its name, and says nothing of where it is held.
  const values = Object.entries(args).flatMap(([slot, value]) => (slot === 'origin' ? [] : value));
  const named = nodes.filter((node) => values.includes(node));
  if (named.length < 2) return listFaults(kernel, named);
  const links = linksOf(kernel).filter(({ spec }) => spec.ends.every((end) => named.includes(end)));
  return links.length > 0 ? listFaultsAt(kernel, named, links) : listFaults(kernel, nodes);
}
