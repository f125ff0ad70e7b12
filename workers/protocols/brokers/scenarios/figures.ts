/** Figures shown beneath the answers of several scenarios. */
import type { AnswerFigure } from '../../../core/model/presentation/answer.ts';
import type { NodeId } from '../../../core/model/topology.ts';

export const handled: AnswerFigure = { name: 'messagesHandled', label: { en: 'Handled', zh: '已处理' } };
export const handledAgain: AnswerFigure = {
  name: 'messagesHandledAgain',
  label: { en: 'Handled again', zh: '重复处理' },
};
export const lost: AnswerFigure = { name: 'messagesLost', label: { en: 'Lost', zh: '丢失' } };
export const refused: AnswerFigure = { name: 'messagesRefused', label: { en: 'Refused', zh: '被拒收' } };
export const overdue: AnswerFigure = { name: 'overdue', label: { en: 'Left waiting', zh: '仍在等待' } };
export const delayP99: AnswerFigure = { name: 'delayP99Ms', label: { en: 'Delay p99', zh: 'p99 时延' } };

/** How many messages one consumer handles. The figure has the consumer's name. */
export function handledBy(node: NodeId, label = { en: `Handled by ${node}`, zh: `${node} 已处理` }): AnswerFigure {
  return { name: node, count: 'broker.handle', node, label };
}
