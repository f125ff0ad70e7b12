/** How both sides write down what a program was told, and choose the delivery that a step answers. */
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import type { Answer } from './cases.ts';

export type Received = {
  /** The publisher, and its number for the message. */
  readonly id: string;
  readonly redelivered: boolean;
  readonly exchange: string;
  readonly key: string;
  readonly headers: JsonObject;
};

/** Fields in the order of their names, without the wall-clock time of `x-death`. */
function textOf(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(' ')}]`;
  if (!isObject(value)) return typeof value === 'string' ? value : JSON.stringify(value);
  const names = Object.keys(value).filter((name) => name !== 'time');
  return `{${names
    .sort()
    .map((name) => `${name}=${textOf(value[name]!)}`)
    .join(' ')}}`;
}

export const deliveryText = ({ id, redelivered, exchange, key, headers }: Received): string =>
  `${id}${redelivered ? '*' : ''} ${exchange}/${key}${textOf(headers)}`;

/** What one program has been told. */
export class Inbox {
  #told: string[] = [];
  #unanswered: number[] = [];

  get length(): number {
    return this.#told.length;
  }

  add(text: string, tag?: number): void {
    this.#told.push(text);
    if (tag !== undefined) this.#unanswered.push(tag);
  }

  /** Delivery tags end with their channel. */
  forgetTags(): void {
    this.#unanswered = [];
  }

  /** @returns the tag to answer with, if the program has any delivery */
  answer({ nth, multiple }: Answer): number | undefined {
    const tag = this.#unanswered[nth % this.#unanswered.length];
    if (tag !== undefined) this.#unanswered = this.#unanswered.filter((each) => (multiple ? each > tag : each !== tag));
    return tag;
  }

  take(): string[] {
    return this.#told.splice(0);
  }
}

export function stepText(inboxes: readonly (readonly [string, Inbox])[], ready: readonly (number | null)[]): string {
  const told = inboxes.flatMap(([program, inbox]) => inbox.take().map((text) => `${program}: ${text}`));
  return [...told, ready.map((count) => count ?? '-').join(' ')].join(' | ');
}

/**
 * Leaves out what varies between runs of RabbitMQ, or says nothing: the order of neighbouring copies of one message,
 * and which of several differing arguments an error names.
 */
export function comparable(step: string): string {
  const told = step.replaceAll(/inequivalent arg 'x-[^|]*(?= \|)/g, 'inequivalent arg').split(' | ');
  const messageOf = (text: string): string => /^\w+: [\w.]+/.exec(text)?.[0] ?? text;
  const runs: string[][] = [];
  for (const text of told) {
    if (runs.length > 0 && messageOf(runs.at(-1)![0]!) === messageOf(text)) runs.at(-1)!.push(text);
    else runs.push([text]);
  }
  return runs.flatMap((run) => run.sort()).join(' | ');
}

/** A classic queue that has lost transient messages in a graceful restart no longer marks all that it redelivers. */
export function lacksOnlyRedelivered(real: string, simulated: string): boolean {
  const expected = simulated.split(' | ');
  const told = real.split(' | ');
  return (
    told.length === expected.length &&
    told.every((text, at) => text === expected[at] || text === expected[at]!.replace('* ', ' '))
  );
}
