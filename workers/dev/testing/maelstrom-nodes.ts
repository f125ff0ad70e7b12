/** Right and wrong nodes for Maelstrom's workloads, as their authors would write them: for tests and the benchmark. */

const LIBRARY = `const handlers = {}, waiting = new Map();
let me, nodes, sent = 0;
const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));
const call = (dest, body) => new Promise((resolve) => {
  waiting.set(++sent, resolve);
  send(dest, { ...body, msg_id: sent });
});
handlers.init = (body) => ((me = body.node_id), (nodes = body.node_ids), {});
require('readline').createInterface({ input: process.stdin }).on('line', async (line) => {
  const { src, body } = JSON.parse(line);
  const resolve = waiting.get(body.in_reply_to);
  waiting.delete(body.in_reply_to);
  if (body.in_reply_to) return resolve?.(body);
  const answer = await handlers[body.type](body, src);
  if (body.msg_id) send(src, { type: body.type + '_ok', ...answer, in_reply_to: body.msg_id });
});
`;

export const node = (handlers: string): string => `${LIBRARY}${handlers}\n`;

const broadcast = (neighboursOf: string, pass: string): string =>
  node(`const messages = new Set();
let neighbours;
handlers.topology = ({ topology }) => void (neighbours = ${neighboursOf});
handlers.read = () => ({ messages: [...messages] });
handlers.broadcast = ({ message }, from) => {
  if (messages.has(message)) return;
  messages.add(message);
  console.error('learnt', message);
  for (const to of neighbours) if (to !== from) pass(to, { type: 'broadcast', message });
};
${pass}`);

const UNTIL_ACKNOWLEDGED = `function pass(to, body) {
  const timer = setTimeout(pass, 1000, to, body);
  call(to, body).then(() => clearTimeout(timer));
}`;

const growOnlySet = (more: string): string =>
  node(`const elements = new Set();
handlers.add = ({ element }) => void elements.add(element);
handlers.merge = ({ value }) => value.forEach((element) => elements.add(element));
handlers.read = () => ({ value: [...elements] });
${more}`);

/** A write of something new makes the next read of seq-kv fresh. */
const counter = (add: string): string =>
  node(`const read = async () => (await call('seq-kv', { type: 'read', key: 'sum' })).value ?? 0;
handlers.read = async () => {
  await call('seq-kv', { type: 'write', key: me, value: sent });
  return { value: await read() };
};
handlers.add = async ({ delta }) => { ${add} };`);

const proxyTo = (service: string): string =>
  node(`for (const type of ['read', 'write', 'cas']) handlers[type] = (body) => call('${service}', body);`);

export const nodes = {
  echo: node('handlers.echo = ({ echo }) => ({ echo });'),
  shoutingEcho: node('handlers.echo = ({ echo }) => ({ echo: echo.toUpperCase() });'),
  ids: node('let count = 0; handlers.generate = () => ({ id: [me, count++] });'),
  countedIds: node('let count = 0; handlers.generate = () => ({ id: count++ });'),
  /** Ids of 64 bits, which differ only below the precision of a double. */
  longIds: node(`let count = 0n;
handlers.generate = (body, dest) => {
  const id = (1n << 62n) + count++ * 8n + BigInt(nodes.indexOf(me));
  const answer = { type: 'generate_ok', id: 0, in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: me, dest, body: answer }).replace('"id":0', '"id":' + id));
  delete body.msg_id;
};`),
  flood: broadcast('topology[me]', 'const pass = send;'),
  retry: broadcast('topology[me]', UNTIL_ACKNOWLEDGED),
  /** Meets the thresholds of challenge 3d. */
  star: broadcast('me === nodes[0] ? nodes.slice(1) : [nodes[0]]', UNTIL_ACKNOWLEDGED),
  gossipedSet: growOnlySet(
    "setInterval(() => nodes.forEach((to) => send(to, { type: 'merge', value: [...elements] })), 3000);",
  ),
  localSet: growOnlySet(''),
  counter: counter(`for (;;) {
  const from = await read();
  const cas = { type: 'cas', key: 'sum', from, to: from + delta, create_if_not_exists: true };
  if ((await call('seq-kv', cas)).type === 'cas_ok') return;
}`),
  racingCounter: counter("await call('seq-kv', { type: 'write', key: 'sum', value: (await read()) + delta });"),
  linearizableProxy: proxyTo('lin-kv'),
  sequentialProxy: proxyTo('seq-kv'),
  /** Right on one node. */
  localLog: node(`const logs = {}, committed = {};
const entries = (object, map) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(key, value)]));
handlers.send = ({ key, msg }) => ({ offset: (logs[key] ??= []).push([logs[key].length, msg]) - 1 });
handlers.poll = ({ offsets }) => ({ msgs: entries(offsets, (key, from) => (logs[key] ?? []).slice(from)) });
handlers.commit_offsets = ({ offsets }) => void Object.assign(committed, offsets);
handlers.list_committed_offsets = ({ keys }) => ({
  offsets: Object.fromEntries(keys.filter((key) => key in committed).map((key) => [key, committed[key]])),
});`),
  /** Right on one node. */
  localTransactions: node(`const data = {};
handlers.txn = ({ txn }) => ({
  txn: txn.map(([step, key, value]) => {
    if (step !== 'r') data[key] = step === 'w' ? value : [...(data[key] ?? []), value];
    return [step, key, step === 'r' ? (data[key] ?? null) : value];
  }),
});`),
  /** Reads do not see the writes of their own transaction. */
  deferredWrites: node(`const data = {};
handlers.txn = ({ txn }) => {
  const done = txn.map(([step, key, value]) => [step, key, step === 'r' ? (data[key] ?? null) : value]);
  for (const [step, key, value] of txn) if (step === 'w') data[key] = value;
  return { txn: done };
};`),
};
