#!/usr/bin/env node
// A node for Maelstrom's broadcast workload. It tells its peers of each value once, so a partition loses values.
import { createInterface } from 'node:readline';

const values = new Set();
let peers = [];

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const send = (to, message) => process.stdout.write(`${JSON.stringify({ src: dest, dest: to, body: message })}\n`);
  const reply = (fields) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  switch (body.type) {
    case 'init':
      peers = body.node_ids.filter((id) => id !== dest);
      reply();
      break;
    case 'topology':
      reply();
      break;
    case 'broadcast':
      values.add(body.message);
      for (const peer of peers) send(peer, { type: 'gossip', message: body.message });
      reply();
      break;
    case 'gossip':
      values.add(body.message);
      break;
    case 'read':
      reply({ messages: [...values] });
  }
});
