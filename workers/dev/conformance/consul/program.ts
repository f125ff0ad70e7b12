/** The program beside an agent: it registers its service, and competes for the lock as `consul lock` does. */
import { rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { until, type Agent } from './agent.ts';
import type { Case } from './cases.ts';

const KEY = 'kv/primary';
const [MONITOR_RETRIES, MONITOR_RETRY_MS, LOCK_RETRY_MS] = [3, 1000, 5000];

type Key = readonly { readonly Session?: string }[] | null;

export class Program {
  holds = false;
  private works = true;
  private session = '';
  private readonly end = new AbortController();
  private readonly timers: NodeJS.Timeout[] = [];
  private readonly agent: Agent;
  private readonly given: Case;
  private readonly healthFile: string;

  constructor(agent: Agent, given: Case, healthFile: string) {
    this.agent = agent;
    this.given = given;
    this.healthFile = healthFile;
  }

  /** @returns the health with which the service is registered */
  async register(): Promise<string> {
    const { checkInterval } = this.given;
    writeFileSync(this.healthFile, '');
    // With an interval of years, no first result races with the reading of the status.
    await this.registerWith(100_000_000);
    const checks = await this.agent.call<{ 'service:web': { Status: string } }>('GET', 'agent/checks');
    await this.registerWith(checkInterval);
    this.report();
    this.timers.push(setInterval(() => this.report(), (1000 * checkInterval) / 3));
    return checks!.body['service:web'].Status;
  }

  private async registerWith(interval: number): Promise<void> {
    const { check, checkStatus } = this.given;
    const kind =
      check === 'ttl' ? { TTL: `${interval}s` } : { Args: ['ls', this.healthFile], Interval: `${interval}s` };
    const Check = { ...kind, ...(checkStatus === 'passing' && { Status: checkStatus }) };
    await until('an agent registers', () => this.agent.call('PUT', 'agent/service/register', { Name: 'web', Check }));
  }

  private report(): void {
    if (this.works && this.given.check === 'ttl') void this.agent.call('PUT', 'agent/check/pass/service:web');
  }

  setWorks(works: boolean): void {
    this.works = works;
    if (works) writeFileSync(this.healthFile, '');
    else rmSync(this.healthFile);
    this.report();
  }

  private read(query: string) {
    return this.agent.call<Key>('GET', `${KEY}?${query}`, undefined, this.end.signal);
  }

  /** Returns when the key has another holder, or cannot be read. */
  private async monitor(): Promise<void> {
    let index = '0';
    for (let failures = 0; failures <= MONITOR_RETRIES && !this.end.signal.aborted;) {
      const reply = await this.read(`consistent&index=${index}`);
      if (reply && reply.body?.[0]?.Session !== this.session) return;
      failures = reply ? 0 : failures + 1;
      index = reply?.index ?? '0';
      if (!reply && failures <= MONITOR_RETRIES) await sleep(MONITOR_RETRY_MS);
    }
  }

  private async renew(): Promise<void> {
    const { session } = this;
    const reply = session === '' ? null : await this.agent.call('PUT', `session/renew/${session}`);
    if (reply?.body === null && this.session === session) this.session = '';
  }

  async compete({ sessionTtl, lockDelay }: NonNullable<Case['lock']>): Promise<void> {
    this.timers.push(setInterval(() => void this.renew(), 500 * sessionTtl));
    const wanted = { TTL: `${sessionTtl}s`, LockDelay: `${lockDelay}s` };
    for (let index = '0'; !this.end.signal.aborted;) {
      this.session ||= (await this.agent.call<{ ID: string }>('PUT', 'session/create', wanted))?.body.ID ?? '';
      const reply = this.session === '' ? null : await this.read(`index=${index}`);
      index = reply?.index ?? '0';
      if (!reply) await sleep(MONITOR_RETRY_MS);
      if (!reply || (reply.body?.[0]?.Session ?? this.session) !== this.session) continue;
      this.holds = (await this.agent.call('PUT', `${KEY}?acquire=${this.session}`))?.body === true;
      await (this.holds ? this.monitor() : sleep(LOCK_RETRY_MS));
      this.holds = false;
      index = '0';
    }
  }

  kill(): void {
    this.holds = false;
    this.end.abort();
    for (const timer of this.timers) clearInterval(timer);
  }

  async stop(): Promise<void> {
    this.kill();
    if (this.session === '') return;
    await this.agent.call('PUT', `${KEY}?release=${this.session}`);
    await this.agent.call('PUT', `session/destroy/${this.session}`);
  }
}
