/**
 * How far away hosts are from where a capture was taken. Whoever is asked answers after a whole way there and back, so
 * the shortest answer tells the way: TCP acknowledges each segment, and a service answers the port that asked it.
 */
import type { Nanoseconds } from '../../core/model/time.ts';
import { TCP, UDP, type Header } from './headers.ts';
import { ahead } from './streams.ts';

const SEQUENCES = 0x1_0000_0000;

type Sent = {
  readonly at: Nanoseconds;
  readonly index: number;
  readonly from: number;
  readonly end: number;
  repeats: number | null;
};

/** Packets that wait for an answer, of one sender to one receiver. */
type Waiting = Sent[];

export class Ways {
  /** The shortest way to a host and back, from where the packets between two were seen: by `SRC DST`. */
  readonly #shortest = new Map<string, Nanoseconds>();
  readonly #waiting = new Map<string, Waiting>();
  /** What was sent twice: the first and the second time, and when it was acknowledged. */
  readonly #twice: {
    readonly first: number;
    readonly second: number;
    readonly at: Nanoseconds;
    readonly acknowledged: Nanoseconds;
    readonly hosts: string;
  }[] = [];
  readonly #highest = new Map<string, number>();

  /** @returns the packet that this one sends again, or null */
  take(index: number, at: Nanoseconds, header: Header): number | null {
    const { src, dst, srcPort, dstPort, protocol } = header;
    const own = `${src} ${srcPort} ${dst} ${dstPort}`;
    const other = `${dst} ${dstPort} ${src} ${srcPort}`;
    if (protocol === UDP) {
      const asked = this.#waiting.get(other)?.shift();
      if (asked) this.#answered(dst, src, at - asked.at);
      else this.#waiting.set(own, [{ at, index, from: 0, end: 0, repeats: null }]);
      return null;
    }
    return protocol === TCP && header.tcp ? this.#segment(index, at, header, header.tcp, own, other) : null;
  }

  #answered(asker: string, answerer: string, time: Nanoseconds): void {
    const key = `${asker} ${answerer}`;
    this.#shortest.set(key, Math.min(time, this.#shortest.get(key) ?? Infinity));
  }

  #segment(
    index: number,
    at: Nanoseconds,
    { src, dst, length }: Header,
    { seq, ack, flags }: NonNullable<Header['tcp']>,
    own: string,
    other: string,
  ): number | null {
    if (flags.ack) this.#acknowledge(other, ack, at, dst, src);
    const size = length + Number(flags.syn) + Number(flags.fin);
    if (size === 0) return null;
    const end = (seq + size) % SEQUENCES;
    const waiting = this.#waiting.get(own) ?? [];
    const before = waiting.findLast((one) => one.from === seq);
    const highest = this.#highest.get(own);
    const isOld = highest !== undefined && !(flags.syn && !flags.ack && !before) && ahead(end, highest) <= 0;
    if (!isOld) this.#highest.set(own, end);
    waiting.push({ at, index, from: seq, end, repeats: before?.index ?? null });
    this.#waiting.set(own, waiting);
    return isOld ? (before?.index ?? index) : null;
  }

  #acknowledge(key: string, ack: number, at: Nanoseconds, asker: string, answerer: string): void {
    const waiting = this.#waiting.get(key);
    if (!waiting || waiting.length === 0) return;
    const done = waiting.filter(({ end }) => ahead(ack, end) >= 0);
    if (done.length === 0) return;
    this.#waiting.set(
      key,
      waiting.filter(({ end }) => ahead(ack, end) < 0),
    );
    for (const { index: second, at: sentAt, repeats: first } of done) {
      if (first !== null) {
        this.#twice.push({ first, second, at: sentAt, acknowledged: at, hosts: `${asker} ${answerer}` });
      }
    }
    // Of what was sent twice nobody knows which one is answered (Karn's algorithm).
    const last = done.at(-1)!;
    if (last.repeats === null && last.end === ack) this.#answered(asker, answerer, at - last.at);
  }

  /** From where the packets between two hosts were seen to one of them; 0 where nothing tells it. */
  to(host: string, from: string): Nanoseconds {
    return Math.floor((this.#shortest.get(`${from} ${host}`) ?? 0) / 2);
  }

  /**
   * Packets that were seen and did not arrive: what was sent again in their place was acknowledged no sooner than its
   * own way takes.
   */
  get lost(): ReadonlySet<number> {
    return new Set(
      this.#twice.flatMap(({ first, at, acknowledged, hosts }) =>
        acknowledged - at >= (this.#shortest.get(hosts) ?? 0) ? [first] : [],
      ),
    );
  }
}
