/** A program that does the steps of a case with amqplib, on one connection with one confirm channel. */
import { connect, type ChannelModel, type ConfirmChannel, type Message } from 'amqplib';
import { BODY_BYTES, type Action, type Answer, type Publish } from './cases.ts';
import { deliveryText, Inbox } from './transcript.ts';

const ignore = (): void => {};
const idOf = ({ content }: Message): string => content.toString().trim();

export class Program {
  readonly inbox = new Inbox();
  readonly #name: string;
  readonly #url: string;
  #published = 0;
  #socket = new AbortController();
  #connection: ChannelModel | undefined;
  #channel: ConfirmChannel | undefined;

  constructor(name: string, url: string) {
    this.#name = name;
    this.#url = url;
  }

  /** Returns when the broker has read all that was sent. A program without a channel connects first. */
  async roundTrip(): Promise<void> {
    await this.#channel?.checkExchange('amq.direct').catch(ignore);
    if (this.#channel) return;
    this.abort();
    this.#socket = new AbortController();
    const closed = (error: Error & { code?: unknown }): void => {
      const [, text] = /with message "(.*)"/.exec(error.message) ?? [];
      if (text !== undefined) this.inbox.add(`${String(error.code)} ${text}`);
    };
    const socketOptions = { noDelay: true, signal: this.#socket.signal };
    this.#connection = await connect(this.#url, socketOptions);
    this.#connection.on('error', closed);
    const channel = (this.#channel = await this.#connection.createConfirmChannel());
    channel.on('error', closed);
    channel.on('close', () => this.#channel === channel && (this.#channel = undefined));
    channel.on('return', (message) => this.inbox.add(`return ${idOf(message)}`));
  }

  /** Drops the socket, as the end of a process does. */
  abort(): void {
    this.#socket.abort();
    this.#channel = undefined;
    this.inbox.forgetTags();
  }

  /** An error closes the channel, whose listener writes it down. */
  async act(action: Action): Promise<void> {
    await this.#act(this.#channel!, action).catch(ignore);
  }

  async #act(channel: ConfirmChannel, action: Action): Promise<unknown> {
    switch (action.kind) {
      case 'publish':
        return this.#publish(channel, action);
      case 'consume':
        await channel.prefetch(action.prefetch ?? 0);
        return channel.consume(action.queue, (message) => this.#receive(message), {
          exclusive: action.exclusive ?? false,
        });
      case 'get':
        return this.#receive((await channel.get(action.queue)) || null);
      case 'declare':
        return action.passive
          ? channel.checkQueue(action.queue)
          : channel.assertQueue(action.queue, { durable: action.durable ?? false });
      case 'ack':
        return channel.ack({ fields: { deliveryTag: action.tag } } as Message);
      case 'answer':
        return this.#answer(channel, action);
      case 'abort':
        return this.abort();
    }
  }

  async #publish(channel: ConfirmChannel, { kind: _kind, exchange = '', key, ...options }: Publish): Promise<void> {
    const body = Buffer.from(`${this.#name}.${++this.#published}`.padEnd(BODY_BYTES));
    const error = await new Promise((resolve) => channel.publish(exchange, key, body, options, resolve));
    if (error === null) this.inbox.add('ack');
    else if (error instanceof Error && error.message.includes('nacked')) this.inbox.add('nack');
  }

  #answer(channel: ConfirmChannel, answer: Answer): void {
    const deliveryTag = this.inbox.answer(answer);
    if (deliveryTag === undefined) return;
    const message = { fields: { deliveryTag } } as Message;
    if (answer.how === 'ack') channel.ack(message, answer.multiple);
    else if (answer.how === 'nack') channel.nack(message, answer.multiple, answer.requeue);
    else channel.reject(message, answer.requeue);
  }

  #receive(message: Message | null): void {
    if (message === null) return this.inbox.add('empty');
    const { deliveryTag, redelivered, exchange, routingKey: key } = message.fields;
    const headers = (message.properties.headers ?? {}) as Record<string, never>;
    this.inbox.add(deliveryText({ id: idOf(message), redelivered, exchange, key, headers }), deliveryTag);
  }
}
