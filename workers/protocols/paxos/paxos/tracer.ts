import type { UnitTrace, Tracer } from '../../../core/model/presentation/tracer.ts';
import { isObject } from '../../../core/util/json.ts';
import { findMissingAcceptors } from './result.ts';
import type { Config } from './state.ts';

const BEGINNINGS = ['paxos.prepare', 'paxos.prepare-again', 'paxos.prepare-given'];
const REFUSALS = ['paxos.prepare-refused', 'paxos.accept-refused'];
const ENDINGS = ['paxos.chosen', 'paxos.learn'];

const OUTBID = { en: 'Acceptors refuse it for higher ballots.', zh: '接受者已承诺更高的轮次，拒绝了它。' };

/** A proposal consists of its proposer's ballots, and ends when the proposer learns the chosen value. */
function trace(proposer: string): UnitTrace {
  const ballots = new Set<unknown>();
  let chosen = '';
  let refusedBallot: unknown;
  let proposed: unknown;
  const isOutvoted = (): boolean => proposed !== undefined && proposed !== chosen;
  return {
    read(notes, { node, input }) {
      if (node === proposer && input.kind === 'request' && isObject(input.request)) proposed ??= input.request['value'];
      const own = node === proposer ? notes : [];
      for (const { key, args } of own) {
        if (BEGINNINGS.includes(key)) ballots.add(args['ballot']);
        if (ENDINGS.includes(key)) chosen = String(args['value']);
      }
      const ends = own.filter(({ key }) => key === 'paxos.hand-on' || ENDINGS.includes(key));
      const told = notes.filter((note) => ballots.has(note.args['ballot']) || ends.includes(note));
      refusedBallot = told.findLast(({ key }) => REFUSALS.includes(key))?.args['ballot'] ?? refusedBallot;
      return told;
    },
    carries: ({ message }, { node }) =>
      isObject(message) && (ballots.has(message['ballot']) || (node === proposer && message['kind'] === 'Propose')),
    verdict: (isDone) => (isDone && isOutvoted() ? { en: 'Not chosen.', zh: '未被选定。' } : undefined),
    explain(worldView, isDone) {
      if (isDone && isOutvoted()) {
        return {
          en: `A majority has accepted ${chosen}, and only one value can be chosen.`,
          zh: `多数派接受了 ${chosen}，而被选定的值只能有一个。`,
        };
      }
      if (isDone) return { en: `The chosen value is ${chosen}.`, zh: `选定的值是 ${chosen}。` };
      const missing = findMissingAcceptors(worldView, proposer);
      const isRunning = worldView.isUp(proposer) && !worldView.isPaused(proposer);
      // The latest ballot may not have been answered yet.
      const isOutbid = [...ballots].slice(-2).includes(refusedBallot);
      if (!missing) return isOutbid && isRunning ? OUTBID : null;
      const { count, all, needed } = missing;
      return {
        en: `It reaches at most ${count} of ${all} acceptors, and needs ${needed}.`,
        zh: `${all} 个接受者中最多联系得上 ${count} 个，而选定需要 ${needed} 个。`,
      };
    },
  };
}

export const paxosTracer: Tracer<Config> = {
  trace,
  requests(node, { clients, proposers }, number) {
    const value = `v${number}`;
    const proposes = proposers.length > 0 ? proposers.includes(node) : !clients.includes(node);
    return proposes ? [{ verb: 'propose', value, request: { kind: 'propose', value } }] : [];
  },
  readRequest: (notes, node) => (notes.length > 0 ? notes : [{ key: 'proposal.ignored', args: { node } }]),
  roles: {
    'proposal.ignored': 'refusal',
    'paxos.over': 'refusal',
    'paxos.prepare-refused': 'obstacle',
    'paxos.accept-refused': 'obstacle',
  },
  sentences: {
    'proposal.ignored': {
      en: '{node} is still trying to get an earlier value chosen, and ignores this one.',
      zh: '{node} 还在为先前的值争取多数，不理会这个值。',
    },
    'paxos.promised': null,
    'paxos.accepted': null,
    'paxos.late': null,
  },
};
