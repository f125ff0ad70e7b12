/** The sentences for actions, automatic restarts and lost messages, which belong to no protocol. */
import { say, type StepWording } from '../../core/model/presentation/key-steps.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import { textInLanguage } from '../../core/model/presentation/lesson.ts';

const cut = say('The {link+:link|links} {link+} {link+:is|are} cut.', '{link+} 的链路断开。');
const repaired = say('The {link+:link|links} {link+} {link+:is|are} repaired.', '{link+} 的链路恢复。');

/** The sentence of the first step after an edit, which has no event of its own. */
export function startsAgain(added: readonly string[]): InEachLanguage {
  if (added.length === 0) return { en: 'The run starts again, with this change.', zh: '应用这项改动，从头运行。' };
  return { en: `The run starts again, with ${added.join(', ')} added.`, zh: `加入 ${added.join('、')}，从头运行。` };
}

/** Marks a sentence as the scenario's event, so that it is not taken for the user's action or its effect. */
export function asScripted(says: StepWording['says']): InEachLanguage {
  return { en: `Scenario event: ${textInLanguage('en', says)}`, zh: `场景预设：${textInLanguage('zh', says)}` };
}

/** Marks a sentence as an action that the user has made before, for a later time of the run. */
export function asEarlierAction(says: StepWording['says']): InEachLanguage {
  return {
    en: `Your earlier action: ${textInLanguage('en', says)}`,
    zh: `你之前的操作：${textInLanguage('zh', says)}`,
  };
}

export const describeStart = ({ en, zh }: InEachLanguage): InEachLanguage => ({ en: `${en}.`, zh: `${zh}。` });

export function describeStop({ en, zh }: InEachLanguage): InEachLanguage {
  return { en: `This is over: “${en}”.`, zh: `“${zh}”的状况结束。` };
}

export const generalSentences: { readonly [key: string]: StepWording } = {
  'action.cut': cut,
  'action.cut_one-way': say(
    'The link {link} stops carrying what {from} sends.',
    '链路 {link} 单向中断，{from} 发出的消息过不去了。',
  ),
  'action.partition': cut,
  'action.partition_split': say('{side} {side:is|are} cut off from the others.', '{side} 与其余节点断开。'),
  'action.restore': repaired,
  'action.heal': repaired,
  'action.crash': say('{node+} {node+:crashes|crash}.', '{node+} 崩溃。'),
  'action.crash_lost': say('{node} crashes and loses its disk.', '{node} 崩溃，磁盘上的数据全部丢失。'),
  'action.crash_synced': say('{node+} {node+:loses|lose} power.', '{node+} 断电。'),
  'action.stop': say('{node+} {node+:is|are} told to stop.', '{node+} 收到停止命令。'),
  'action.restart': say('{node+} {node+:is|are} started again.', '{node+} 重新启动。'),
  'action.pause': say(
    '{node+} {node+:freezes|freeze}.',
    '{node+} 暂停运行。',
    'Only programs stop: the operating system still forwards packets and runs TCP.',
    '停下的只是程序，操作系统仍在转发数据包、运行 TCP。',
  ),
  'action.resume': say(
    '{node+} {node+:runs|run} again.',
    '{node+} 恢复运行。',
    'What has arrived meanwhile is handled first.',
    '暂停期间收到的消息会先得到处理。',
  ),
  'action.set-clock': say('The clock of {node} is changed.', '{node} 的时钟被调整。'),
  'action.set-link': say('The settings of {way+} change.', '{way+} 的链路参数改变。'),
  'action.set-link_loss': say('The packet loss on {way+} is now {value}%.', '{way+} 的丢包率变为 {value}%。'),
  'action.set-link_latency': say('The latency of {way+} is now {value} ms.', '{way+} 的时延变为 {value} ms。'),
  'action.set-link_bandwidth': say('The bandwidth of {way+} is now {value} kb/s.', '{way+} 的带宽变为 {value} kb/s。'),
  'action.set-link_cost': say('The cost of {way+} is now {value}.', '{way+} 的代价变为 {value}。'),
  'action.configure': say('{node+} {node+:is|are} set to {set}.', '{node+} 的设置改为 {set}。'),
  'action.request': say('{node+} {node+:gets|get} a request.', '{node+} 收到一个请求。'),
  'action.add-node': say('A node is added.', '新增一个节点。'),
  'action.join': say('{node+} {node+:is|are} added and linked.', '新增 {node+}，并接入网络。'),
  'action.leave': say('{node+} {node+:is|are} told to leave.', '{node+} 收到退出命令。'),
  'action.add-link': say('A link is added.', '新增一条链路。'),
  'action.remove-node': say('{node} is removed.', '{node} 被移除。'),
  'action.remove-link': say('The link {link} is removed.', '链路 {link} 被移除。'),
  'action.delay': say('A message is delayed.', '一条消息被延迟。'),
  'action.hold': say('A message is held on its link.', '一条消息被扣在链路上。'),
  'action.release': say('The held message travels on.', '被扣住的消息继续传送。'),
  'action.duplicate': say('A message is duplicated.', '一条消息被复制。'),
  'action.change': say('A message is changed on its way.', '一条消息在途中被改写。'),
  'action.damage': say('A packet is damaged on its way.', '一个数据包在途中损坏。'),
  'action.drop': say('A message is dropped.', '一条消息被丢弃。'),
  'supervise.stop': say('The control plane stops {node+}.', '控制面让 {node+} 停机。'),
  'supervise.restart': say('The control plane starts {node+}.', '控制面启动 {node+}。'),
  'lost.paused': say(
    'A packet waits unread at the frozen {node}.',
    '{node} 已暂停，有一个发给它的数据包无人读取。',
    'A frozen node refuses nothing, so others notice it only by a timeout.',
    '暂停的节点不会拒绝任何请求，别人只能靠超时发现它。',
  ),
  'lost.loss': say(
    'The link {link} loses a packet ({message}) for {to}.',
    '链路 {link} 丢了一个发往 {to} 的数据包（{message}）。',
  ),
  'lost.cut': say(
    'A packet ({message}) from {from} to {to} is lost at the cut.',
    '{from} 发给 {to} 的数据包（{message}）在断开处丢失。',
  ),
  'lost.queue': say(
    'A link’s queue is full, and drops a packet ({message}) for {to}.',
    '链路队列已满，发往 {to} 的数据包（{message}）被丢弃。',
  ),
  'lost.no-route': say(
    '{node} has no route to {to}, and drops a packet ({message}).',
    '{node} 没有到 {to} 的路由，只好丢弃数据包（{message}）。',
  ),
  'lost.ttl': say(
    'A packet ({message}) for {to} has made too many hops, and is dropped.',
    '发往 {to} 的数据包（{message}）跳数耗尽，被丢弃。',
  ),
  'lost.receiver-down': say(
    '{node} is down, so a packet ({message}) from {from} is lost.',
    '{node} 已停机，{from} 发来的数据包（{message}）丢失。',
  ),
};
