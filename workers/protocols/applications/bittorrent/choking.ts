/** Choking: the best uploaders are unchoked, plus one optimistic unchoke (BEP 3, "tit-for-tat-ish"). */
import type { Link, Process, State } from './state.ts';
import { countOf, say } from './swarm.ts';

const gives = ({ config: { sharing, seeds }, id }: Process): boolean => sharing || seeds.includes(id);

/** An interested peer is unchoked at once if an upload slot is free. */
export function letIn(self: Process, state: State, link: Link): State {
  const others = state.links.filter(
    ({ isChoked, theyInterest, peer }) => !isChoked && theyInterest && peer !== link.peer,
  );
  const isFree = gives(self) && link.isChoked && others.length < self.config.uploadSlots;
  const next = { ...link, isChoked: isFree ? false : link.isChoked };
  if (isFree) say(self, link, { kind: 'Unchoke' });
  return { ...state, links: state.links.map((other) => (other.peer === link.peer ? next : other)) };
}

/** A choking round. A seed ranks peers by its upload to them, and a downloader by their upload to it. */
export function decide(self: Process, state: State): State {
  const { uploadSlots, optimisticRounds, unchokeInterval } = self.config;
  self.setTimer('choke', unchokeInterval, true);
  if (!gives(self)) return state;
  const isSeed = countOf(state.pieces) === state.pieces.length;
  const rateOf = ({ sent, received }: Link): number => (isSeed ? sent : received);
  const interested = state.links.filter(({ theyInterest }) => theyInterest).sort((a, b) => rateOf(b) - rateOf(a));
  const best = interested.slice(0, Math.max(uploadSlots - 1, 0));
  const others = interested.filter((link) => !best.includes(link));
  const isTurn = state.round % optimisticRounds === 0 || !others.some(({ peer }) => peer === state.optimistic);
  const optimistic = isTurn ? (others[self.random(Math.max(1, others.length))]?.peer ?? null) : state.optimistic;
  const links = state.links.map((link): Link => {
    const isIn = best.includes(link) || link.peer === optimistic;
    const next = { ...link, received: 0, sent: 0 };
    if (link.isChoked !== isIn) return next;
    const form = isIn ? (link.peer === optimistic ? 'optimistic' : null) : 'choke';
    self.note('bittorrent.choke', {
      node: self.id,
      peer: link.peer,
      bytes: rateOf(link),
      slots: uploadSlots,
      interested: interested.length,
      ...(form !== null && { form }),
    });
    say(self, link, { kind: isIn ? 'Unchoke' : 'Choke' });
    return { ...next, isChoked: !isIn, wanted: isIn ? link.wanted : [] };
  });
  return { ...state, links, optimistic, round: state.round + 1 };
}
