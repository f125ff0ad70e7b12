/** Results that several protocols have: a leader, a lock, or a figure that their users care about. */
import { formatFigure, type AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { MetricName } from '../../core/model/presentation/texts.ts';
import type { ResultDescriber, RunEnd } from '../../core/model/result.ts';
import type { NodeId } from '../../core/model/topology.ts';

export function nodesInRole({ running }: RunEnd, ...roles: readonly string[]): NodeId[] {
  return running.filter(({ view }) => roles.includes(view.role ?? '')).map(({ node }) => node);
}

/** Who has a position that only one node should have. Null if nobody has it in either run. */
export function describeHolder(
  position: 'leader' | 'primary' | 'lock',
  nodes: readonly NodeId[],
  before: readonly NodeId[],
): AnswerSentence | null {
  if (nodes.length > 1) return { key: `answer.${position}.several`, args: { nodes } };
  if (nodes.length === 0) return before.length === 0 ? null : { key: `answer.${position}.none`, args: {} };
  return { key: `answer.${position}.one`, args: { node: nodes[0]! } };
}

/** Tells the first of these metrics that differs, in the sentence `answer.metric.NAME`. */
export function metricResult(...names: readonly MetricName[]): ResultDescriber {
  return (changed, without) => {
    const sentences = names.flatMap((name): AnswerSentence[] => {
      const [now, before] = [changed, without].map(({ metric }) => formatFigure(name, metric(name) ?? 0));
      return now === before
        ? []
        : [{ key: `answer.metric.${name}`, args: { now: now!, before: before! }, counter: name }];
    });
    return sentences[0] ?? null;
  };
}

/** For a protocol in which every message passes one broker: its failure explains all else. */
export function singleBrokerResult<State>(otherwise: ResultDescriber<State>): ResultDescriber<State> {
  return (changed, without) => {
    const [broker, second] = without.running.filter(({ view }) => view.glyph === 'broker');
    const isServing = changed.running.some(({ view }) => view.glyph === 'broker');
    if (!broker || second || isServing) return otherwise(changed, without);
    const { node } = broker;
    return { key: changed.worldView.isPaused(node) ? 'answer.broker.paused' : 'answer.broker.down', args: { node } };
  };
}
