/** The default tables of steps for every algorithm: each node's steps in order, and the message counts. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { StepCell, StepRecorderOf, StepTable } from '../../../core/model/presentation/steps.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { stepWords, timeText } from '../../shared/step-words.ts';
import { textOf } from './changes.ts';
import { drawState } from './drawing.ts';
import { kindOf } from './handlers.ts';
import type { Program } from './program.ts';

type Sent = { readonly from: NodeId; readonly to: NodeId; readonly message: Json };

const columns = [
  stepWords.time,
  { en: 'node', zh: '节点' },
  stepWords.event,
  { en: 'sends', zh: '发送' },
  { en: 'state', zh: '状态' },
  { en: 'note', zh: '说明' },
];

const inBoth = (write: (language: keyof InEachLanguage) => string): StepCell => ({ en: write('en'), zh: write('zh') });

/** A message written as its values: `Data 2`. */
const messageText = (message: Json): string =>
  (isObject(message) ? Object.values(message) : [message]).map(textOf).join(' ');

/** @returns null for an event that the algorithm does not see */
function inputText({ input }: TapeEvent, nameOf: (node: NodeId) => string): StepCell | null {
  switch (input.kind) {
    case 'start':
      return { en: 'starts', zh: '启动' };
    case 'receive': {
      const [message, from] = [messageText(input.message), nameOf(input.from)];
      return { en: `receives ${message} from ${from}`, zh: `收到 ${from} 的 ${message}` };
    }
    case 'timer':
      return { en: `timer “${input.timer}”`, zh: `定时器“${input.timer}”到期` };
    case 'request':
    case 'told': {
      const request = messageText(input.kind === 'told' ? input.data : input.request);
      return { en: `request ${request}`, zh: `请求 ${request}` };
    }
    case 'link':
      return { en: `link ${input.link} changes`, zh: `链路 ${input.link} 变化` };
    default:
      return null;
  }
}

function grouped(pairs: readonly (readonly [key: string, item: string])[]): [key: string, items: string][] {
  const groups = new Map<string, string>();
  for (const [key, item] of pairs) groups.set(key, groups.has(key) ? `${groups.get(key)}, ${item}` : item);
  return [...groups];
}

/** `Data 0, Data 1 → B`, or `Election → P5, P6`. */
function sendsText(sends: readonly Sent[], nameOf: (node: NodeId) => string): string {
  const byMessage = grouped(sends.map(({ message, to }) => [messageText(message), nameOf(to)]));
  const byReceivers = grouped(byMessage.map(([message, to]) => [to, message]));
  return byReceivers.map(([to, messages]) => `${messages} → ${to}`).join('; ');
}

/** The text that the algorithm's `table` shows beside the node. */
function stateText(program: Program, state: Json | undefined): StepCell {
  const { table = [] } = state === undefined ? {} : drawState(program, state);
  return inBoth((language) =>
    table
      .map(({ heading, value }) => `${program.texts.get(heading)?.[language] ?? heading} ${value}`.trim())
      .join(', '),
  );
}

export function stepsOf(program: Program): StepRecorderOf {
  return (_scenario, nameOf) => {
    const rows: StepCell[][] = [];
    const packets = new Map<string, Sent>();
    return {
      take(event, worldView) {
        const { node, input, time } = event;
        const lost = input.kind === 'drop' && packets.get(input.packet);
        if (lost) {
          const what = sendsText([lost], nameOf);
          rows.push([timeText(time), nameOf(lost.from), { en: `lost: ${what}`, zh: `丢失：${what}` }, '', '', '']);
        }
        const what = event.process === program.name && inputText(event, nameOf);
        if (!what || node === null) return;
        const sends = event.effects.flatMap((effect) => (effect.kind === 'send' ? { ...effect, from: node } : []));
        for (const sent of sends) packets.set(sent.packet, sent);
        if (input.kind === 'start' && time === 0 && sends.length === 0) return;
        const notes = inBoth((language) =>
          notesOf(event, 'own.note')
            .map((args) => args[language])
            .join(' '),
        );
        const state = stateText(program, worldView.state(node, program.name));
        rows.push([timeText(time), nameOf(node), what, sendsText(sends, nameOf), state, notes]);
      },
      tables: () => [{ title: { en: 'Events', zh: '事件' }, columns, rows }, countsTable([...packets.values()])],
    };
  };
}

function countsTable(sends: readonly Sent[]): StepTable {
  const counts = new Map<string, number>();
  for (const { message } of sends) counts.set(kindOf(message), (counts.get(kindOf(message)) ?? 0) + 1);
  return {
    title: { en: 'Messages', zh: '消息数' },
    columns: [stepWords.message, { en: 'sent', zh: '发送次数' }],
    rows: [...counts].map((count) => count.map(String)),
  };
}
