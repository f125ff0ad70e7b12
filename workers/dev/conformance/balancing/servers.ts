/** The HTTP servers behind a real proxy, with their faults. */
import { once } from 'node:events';
import { createServer, type Server as HttpServer, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Fault } from './cases.ts';
import type { Host } from './host.ts';

export type Address = { readonly host: string; readonly port: number };
/** Runs an action at a time of `performance.now`. */
export type Schedule = (time: number, action: () => void) => void;

type Options = {
  readonly index: number;
  readonly address: Address;
  readonly work: number;
  readonly slowWork: number;
  readonly schedule: Schedule;
  readonly host: Host;
};

export class Server {
  readonly #http: HttpServer;
  readonly #options: Options;
  readonly #sockets = new Set<Socket>();
  #fault: Fault['kind'] = 'return';
  /** What a server that hangs does when it goes on. */
  #deferred: (() => void)[] = [];
  /** A server answers nothing that it had before it lost power. */
  #boots = 0;
  #changing = Promise.resolve();

  constructor(options: Options) {
    this.#options = options;
    this.#http = createServer(({ url }, response) =>
      this.#whenAwake(() => (url === '/health' ? this.#answer(response, 200) : this.#work(response))),
    );
    this.#http.on('connection', (socket) => this.#sockets.add(socket.on('close', () => this.#sockets.delete(socket))));
  }

  async listen(): Promise<void> {
    await once(this.#http.listen(this.#options.address), 'listening');
  }

  stop(): void {
    this.#http.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Faults take effect one after the other, however long the host takes. */
  suffer(fault: Fault['kind']): Promise<void> {
    return (this.#changing = this.#changing.then(() => this.#change(fault)));
  }

  async #change(fault: Fault['kind']): Promise<void> {
    const { host, address } = this.#options;
    const before = this.#fault;
    this.#fault = fault;
    if (fault === 'kill') this.stop();
    if (fault === 'off') {
      this.#boots++;
      this.#http.close();
      await host.tell('silence', address.host, address.port);
    }
    if (before === 'off') await host.tell('release', address.host, address.port);
    if (before === 'off' || before === 'kill') await this.listen();
    for (const action of this.#deferred.splice(0)) action();
  }

  #whenAwake(action: () => void): void {
    if (this.#fault === 'hang') this.#deferred.push(action);
    else action();
  }

  #work(response: ServerResponse): void {
    const { schedule, work, slowWork } = this.#options;
    const boots = this.#boots;
    schedule(performance.now() + (this.#fault === 'slow' ? slowWork : work), () => {
      if (boots === this.#boots) this.#whenAwake(() => this.#answer(response, this.#fault === 'error' ? 500 : 200));
    });
  }

  #answer(response: ServerResponse, status: number): void {
    response.writeHead(status, { 'x-server': this.#options.index, 'content-length': 0, connection: 'close' }).end();
  }
}
