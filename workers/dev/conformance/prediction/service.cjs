// One instance of a generated service. Its work is sleep. OpenTelemetry's own SDK and instrumentations trace it.
const { createRequire } = require('node:module');
const { setTimeout: sleep } = require('node:timers/promises');

/** @type {import('./real.ts').Instance} */
const { service, id, address, proxies, collector, stores, packages } = JSON.parse(process.argv[2] ?? '');
const load = createRequire(`${packages}/`);

const { BatchSpanProcessor, NodeTracerProvider } = load('@opentelemetry/sdk-trace-node');
const exporter = new (load('@opentelemetry/exporter-trace-otlp-http').OTLPTraceExporter)({ url: collector });
const provider = new NodeTracerProvider({
  resource: load('@opentelemetry/resources').resourceFromAttributes({
    'service.name': service.name,
    'service.instance.id': id,
  }),
  spanProcessors: [new BatchSpanProcessor(exporter, { scheduledDelayMillis: 1000 })],
});
provider.register();
const instrumentations = [
  new (load('@opentelemetry/instrumentation-http').HttpInstrumentation)(),
  new (load('@opentelemetry/instrumentation-pg').PgInstrumentation)(),
  new (load('@opentelemetry/instrumentation-ioredis').IORedisInstrumentation)(),
];
load('@opentelemetry/instrumentation').registerInstrumentations({ instrumentations });
const { context, ROOT_CONTEXT, trace } = load('@opentelemetry/api');
// The instrumentations patch a module when it is loaded.
const http = require('node:http');

const agent = new http.Agent({ keepAlive: true });
const poolOptions = { host: stores, user: 'postgres', max: service.connections, idleTimeoutMillis: 0 };
const database = service.connections > 0 && new (load('pg').Pool)(poolOptions);
const cache = service.endpoints.flat().some((step) => 'lookUp' in step) && new (load('ioredis'))({ host: stores });

/** Each with the mean 1. */
const shapes = {
  uniform: () => 0.5 + Math.random(),
  exponential: () => -Math.log(1 - Math.random()),
  'log-normal': () =>
    Math.exp(0.6 * Math.sqrt(-2 * Math.log(1 - Math.random())) * Math.cos(2 * Math.PI * Math.random()) - 0.18),
  'two-peaks': () => (Math.random() < 0.1 ? 4.6 : 0.6) * (0.8 + 0.4 * Math.random()),
};
/** @param {import('./cases.ts').Time} time */
const draw = ({ shape, mean }) => mean * shapes[shape]();

let free = service.workers;
/** @type {(() => void)[]} */
const queue = [];

/** @param {() => Promise<unknown>} job */
async function withWorker(job) {
  if (free > 0) free -= 1;
  else await new Promise((resolve) => void queue.push(() => resolve(null)));
  try {
    await job();
  } finally {
    const next = queue.shift();
    if (next) next();
    else free += 1;
  }
}

/** @param {import('./cases.ts').Call} call */
const call = ({ call: callee, endpoint }) =>
  new Promise((resolve, reject) => {
    const url = `http://${proxies[callee]}/${callee}${endpoint}`;
    const request = http.get(url, { agent }, (response) => {
      response.resume().on('end', () => (response.statusCode === 200 ? resolve(null) : reject(new Error(url))));
    });
    request.on('error', reject);
  });

/** @param {readonly import('./cases.ts').HandlerStep[]} steps */
async function perform(steps) {
  for (const step of steps) {
    if ('work' in step) {
      const work = () => sleep(draw(step.work));
      await (service.holds === 'work' ? withWorker(work) : work());
    } else if ('query' in step) await database.query('SELECT pg_sleep($1)', [draw(step.query) / 1000]);
    else if ('lookUp' in step) await cache.get('key');
    else await Promise.all(step.calls.filter(({ share }) => Math.random() < share).map(call));
  }
}

const server = http.createServer({ keepAliveTimeout: 0 }, ({ url = '' }, response) => {
  trace.getActiveSpan()?.setAttribute('http.route', url);
  const job = () => perform(service.endpoints[Number(url.at(-1))] ?? []);
  (service.holds === 'in-span' ? withWorker(job) : job()).then(
    () => response.end(),
    () => response.writeHead(500).end(),
  );
});

if (service.holds === 'before-span') {
  /** @type {(event: string, ...args: unknown[]) => boolean} */
  const emit = (...args) => Object.getPrototypeOf(server).emit.apply(server, args);
  /** @type {(event: string, request: unknown, response: import('node:http').ServerResponse) => boolean} */
  const emitInTurn = (event, request, response) => {
    if (event !== 'request') return emit(event, request, response);
    const handle = () => new Promise((resolve) => emit(event, request, response.on('close', resolve)));
    void withWorker(context.bind(ROOT_CONTEXT, handle));
    return true;
  };
  Object.assign(server, { emit: emitInTurn });
}

process.on('message', (message) => {
  for (const each of instrumentations) each[message === 'record' ? 'enable' : 'disable']();
  void provider.forceFlush().then(() => process.send?.('done'));
});
server.listen(8080, address, () => process.send?.('ready'));
