import { expect, test } from 'vitest';
import { course } from '../../protocols/course.ts';
import { catalog } from '../../protocols/registry.ts';
import { lessonsAmong, searchOf } from './search.ts';

const families = await catalog.families();
const search = searchOf(families);
const idsFor = (query: string): readonly string[] => search(query).scenarios.map(({ id }) => id);

test.each([
  ['weighted round-robin', 'balance-plain-or-weighted'],
  ['WRR', 'balance-plain-or-weighted'],
  ['加权轮询', 'balance-plain-or-weighted'],
  ['round robin', 'balance-round-robin'],
  ['async', 'message-wait-or-send'],
  ['点对点', 'message-patterns'],
  ['公式', 'message-store-and-forward'],
  ['吞吐量', 'message-throughput'],
  ['可靠性', 'message-throughput'],
  ['消息编码', 'message-encodings'],
  ['发布/订阅', 'message-slow-subscriber'],
  ['异步', 'message-wait-or-send'],
  ['pub/sub', 'message-slow-subscriber'],
  ['PubSub', 'message-slow-subscriber'],
  ['发布订阅', 'message-slow-subscriber'],
  ['gRPC', 'message-deadline'],
  ['BGP', 'routing-policies-agree'],
  ['OSPF', 'routing-abilene'],
  ['Consul', 'coordination-service-gone'],
  ['2PC', 'commit-two-phase'],
  ['shortest path', 'routing-textbook'],
  ['Dijkstra算法', 'routing-textbook'],
  ['split brain', 'raft-wrong-side'],
  ['脑裂', 'raft-wrong-side'],
  ['Kafka', 'broker-partitions'],
  ['raft algorithm', 'raft-election'],
  ['kafka lag', 'broker-lag'],
  ['unclean.leader.election.enable', 'broker-unclean-election'],
  ['how does paxos', 'paxos-round'],
  ['message passing', 'message-receipt'],
  ['异步通信', 'message-wait-or-send'],
  ['路由选择', 'routing-abilene'],
  ['后退N帧', 'algorithm-go-back-n'],
  ['云计算', 'system-late-autoscaler'],
  ['大数据', 'broker-partitions'],
  ['thundering herd', 'system-cache-stampede'],
  ['Charles', 'message-post'],
])('"%s" finds %s first', (query, id) => {
  expect(idsFor(query)[0]).toBe(id);
});

test.each([
  ['dijsktra', 'routing-textbook'],
  ['kafak', 'broker-partitions'],
  ['zookeper', 'coordination-lock'],
  ['rabitmq', 'broker-work-queue'],
])('"%s" is a typo, and finds %s among the first three', (query, id) => {
  expect(idsFor(query).slice(0, 3)).toContain(id);
});

test.each(['zookeeper', 'kafka', 'rabbitmq', 'mqtt', 'consul'])(
  '"%s" finds every scenario that runs it',
  (protocol) => {
    const running = families
      .flatMap(({ scenarios }) => scenarios)
      .filter(({ processes }) => processes.some((process) => process.protocol === protocol));
    expect(idsFor(protocol)).toEqual(expect.arrayContaining(running.map(({ id }) => id)));
  },
);

test.each([
  ['拥塞控制的一般方法', 'message-slow-start'],
  ['基于向量时钟的排序', 'algorithm-vector-clocks'],
  ['TCP的流量控制', 'message-window'],
  ['Partitioning', 'broker-partitions'],
  ['Snapshots of a running computation', 'algorithm-chandy-lamport'],
])('the compound "%s" finds %s by its parts, among the first three', (query, id) => {
  expect(idsFor(query).slice(0, 3)).toContain(id);
});

test('a known word beside an unknown one finds scenarios, and the result says that it is partial', () => {
  const names = families.flatMap(({ topics = [] }) => topics.slice(0, 1).flatMap(({ name }) => [name.en, name.zh]));
  expect(names.filter((name) => idsFor(`${name} qqqqxz`).length === 0)).toEqual([]);
  expect(['kafka qqqqxz', 'kafka lag'].map((query) => search(query).isPartial)).toEqual([true, false]);
});

test('nonsense, and no word at all, find nothing', () => {
  expect(['qqqqxz', '', ' ? '].flatMap(idsFor)).toEqual([]);
});

test('every scenario that a topic names is one of its family', () => {
  const unknown = families.flatMap(({ topics = [], scenarios }) =>
    topics.flatMap((topic) => topic.scenarios.filter((id) => !scenarios.some((scenario) => scenario.id === id))),
  );
  expect(unknown).toEqual([]);
});

test.each(course)('the lesson $id is found by its subject in both languages', (lesson) => {
  const subjects = [lesson.title.en, lesson.title.zh].map((title) => title.split(/[:：]/)[0]!);
  expect(subjects.filter((subject) => !lessonsAmong(search(subject), course).includes(lesson))).toEqual([]);
});

test.each([
  ['点对点', 'message-patterns'],
  ['发布/订阅', 'message-patterns'],
  ['广播', 'message-patterns'],
  ['消息编码', 'message-record'],
  ['时延', 'message-store-and-forward'],
  ['吞吐量', 'message-throughput'],
  ['可靠性', 'message-throughput'],
  ['公式', 'message-store-and-forward'],
])('"%s" finds the lesson on %s', (query, id) => {
  expect(lessonsAmong(search(query), course).map(({ scenario }) => scenario)).toContain(id);
});
