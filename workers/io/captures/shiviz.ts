/** Logs with vector clocks, as ShiViz reads them. The messages are inferred from the clocks. */
import { fileError } from '../text/file-error.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { Sighting } from '../../protocols/messaging/capture/state.ts';
import type { Warning } from '../scenarios/warnings.ts';
import { idOf, linkOf, nodesOf } from './hosts.ts';
import { scenarioOf } from './scenario.ts';
import { eventsIn, type Logged } from './shiviz-events.ts';
import { maskUrls } from '../text/secrets.ts';

const EVENTS_MAX = 100_000;

/** Each event comes one step after all events in its clock. */
const STEP = 10 * MILLISECOND;

/** Steps between two executions. */
const PAUSE = 5;

const sumOf = ({ clock }: Logged): number => [...clock.values()].reduce((sum, count) => sum + count, 0);
const knows = (one: Logged, { host, clock }: Logged): boolean => (one.clock.get(host) ?? 0) >= clock.get(host)!;

class Messages {
  readonly packets: Sighting[] = [];
  /** Events that clocks count and the log lacks. */
  missing = 0;
  #steps = 0;

  /**
   * Appends an execution. When a host's clock first includes an event of another host, a message is inferred, sent at
   * the newest such event.
   */
  add(events: readonly Logged[]): void {
    const named = new Map(events.map((event) => [`${event.host} ${event.clock.get(event.host)}`, event]));
    const first = this.#steps === 0 ? 0 : this.#steps + PAUSE;
    const steps = new Map<Logged | undefined, number>();
    const latest = new Map<string, Logged>();
    const missing = new Set<string>();
    const ordered = events.map((event) => ({ event, sum: sumOf(event) })).toSorted((a, b) => a.sum - b.sum);
    for (const { event } of ordered) {
      const before = latest.get(event.host);
      const learnt = [...event.clock].flatMap(([other, count]) => {
        if (other === event.host || count <= (before?.clock.get(other) ?? 0)) return [];
        if (!named.has(`${other} ${count}`)) missing.add(`${other} ${count}`);
        return named.get(`${other} ${count}`) ?? [];
      });
      const step = 1 + [before, ...learnt].reduce((most, one) => Math.max(most, steps.get(one) ?? 0), first);
      steps.set(event, step);
      latest.set(event.host, event);
      this.#steps = Math.max(this.#steps, step);
      // An event that another new event already includes was learnt through that event.
      const senders = learnt.filter((one) => !learnt.some((other) => other !== one && knows(other, one)));
      for (const sender of senders) this.#send(sender, event, steps.get(sender) ?? first);
    }
    this.missing += missing.size;
  }

  #send(sender: Logged, receiver: Logged, step: number): void {
    this.packets.push({
      time: step * STEP,
      from: idOf(sender.host),
      to: [idOf(receiver.host)],
      protocol: 'log',
      name: maskUrls(sender.says).slice(0, 60) || 'message',
      about: maskUrls(receiver.says).slice(0, 120),
      length: 0,
    });
  }
}

/** @throws InputError that names the line */
export function readShiViz(text: string, title: string): Scenario {
  const { executions, others } = eventsIn(text);
  const events = executions.flat();
  if (events.length > EVENTS_MAX) {
    throw fileError('shiviz.too-many', { count: events.length, maximum: EVENTS_MAX });
  }
  const messages = new Messages();
  for (const execution of executions) messages.add(execution);
  const packets = messages.packets.toSorted((a, b) => a.time - b.time);
  const pairs = new Map(
    packets.map(({ from, to: [to = ''] }) => [[from, to].toSorted().join(' '), [from, to] as const]),
  );
  const warnings: Warning[] = [
    { key: 'warning.log-read', args: { events: events.length, messages: packets.length } },
    { key: 'warning.log-steps', args: {} },
  ];
  if (executions.length > 1) warnings.push({ key: 'warning.log-executions', args: { count: executions.length } });
  if (others > 0) warnings.push({ key: 'warning.log-lines', args: { count: others } });
  if (messages.missing > 0) warnings.push({ key: 'warning.log-missing', args: { count: messages.missing } });
  return scenarioOf({
    title,
    nodes: nodesOf([...new Set(events.map(({ host }) => host))], new Map()),
    links: [...pairs.values()].map(([a, b]) => linkOf(a, b, STEP / 2)),
    packets,
    warnings,
  });
}
