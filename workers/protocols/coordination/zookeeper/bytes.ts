/** Messages as ZooKeeper 3.8 encodes them, without digests of its tree. Writes to the storage are HTTP. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { tableKeys, tableValues } from '../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { NO_SESSION } from './deliver.ts';
import type {
  Answer,
  LeaderRequest,
  Change,
  Config,
  Database,
  ErrorName,
  Message,
  Operation,
  SessionId,
  Stat,
  Transaction,
  Write,
  Zxid,
} from './state.ts';

const types = {
  createSession: -10,
  closeSession: -11,
  error: -1,
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getChildren: 8,
  sync: 9,
  ping: 11,
  check: 13,
  multi: 14,
  setWatches: 101,
} as const;
const errors: { readonly [name in ErrorName]: number } = {
  OK: 0,
  RUNTIMEINCONSISTENCY: -2,
  CONNECTIONLOSS: -4,
  BADARGUMENTS: -8,
  NONODE: -101,
  BADVERSION: -103,
  NOCHILDRENFOREPHEMERALS: -108,
  NODEEXISTS: -110,
  NOTEMPTY: -111,
  SESSIONEXPIRED: -112,
};
const events = { NodeCreated: 1, NodeDeleted: 2, NodeDataChanged: 3, NodeChildrenChanged: 4 } as const;
const packets = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  REVALIDATE: 6,
  SYNC: 7,
  INFORM: 8,
  NEWLEADER: 10,
  FOLLOWERINFO: 11,
  UPTODATE: 12,
  DIFF: 13,
  TRUNC: 14,
  SNAP: 15,
  OBSERVERINFO: 16,
  LEADERINFO: 17,
  ACKEPOCH: 18,
} as const;
const standings = { LOOKING: 0, FOLLOWING: 1, LEADING: 2, OBSERVING: 3 } as const;

/** The open ACL: all permissions for anyone. */
const acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];
const CONNECTED = 3;

const hexOf = (session: SessionId): string => `0x${session}`;
const millisecondsOf = (time: Nanoseconds): number => Math.round(time / MILLISECOND);
const longOf = (zxid: Zxid): string => String(zxid);

/**
 * A session's password (`ZooKeeperServer.generatePasswd`): bytes from Java's random generator, seeded with the session
 * id and the server's secret.
 */
function passwordOf(session: SessionId): string {
  if (session === NO_SESSION) return '00'.repeat(16);
  const [factor, step, mask] = [0x5deece66dn, 0xbn, (1n << 48n) - 1n];
  let seed = (BigInt(`0x${session}`) ^ 0xb3415c00n ^ factor) & mask;
  let text = '';
  for (let word = 0; word < 4; word++) {
    seed = (seed * factor + step) & mask;
    // Each number of 32 bits gives its lowest byte first.
    for (let byte = 0n; byte < 4n; byte++) text += ((seed >> (16n + 8n * byte)) & 0xffn).toString(16).padStart(2, '0');
  }
  return text;
}

// ── Between client and server ──

function writeFields(write: Write): JsonObject {
  if (write.type !== 'create') return { ...write, type: types[write.type] };
  const { path, data, ephemeral, sequential } = write;
  return { type: types.create, path, data, acl, flags: (ephemeral ? 1 : 0) + (sequential ? 2 : 0) };
}

function operationFields(operation: Operation | Exclude<LeaderRequest, { type: 'sync' }>): JsonObject {
  switch (operation.type) {
    case 'create':
    case 'delete':
    case 'check':
    case 'setData':
      return writeFields(operation);
    case 'multi':
      return {
        type: types.multi,
        operations: operation.operations.map((write) => ({ err: -1, ...writeFields(write) })),
      };
    case 'setWatches':
      return {
        type: types.setWatches,
        relativeZxid: longOf(operation.relativeZxid),
        dataWatches: operation.data,
        existWatches: operation.exist,
        childWatches: operation.child,
      };
    case 'createSession':
      return { type: types.createSession, timeOut: millisecondsOf(operation.timeout) };
    case 'ping':
    case 'closeSession':
      return { type: types[operation.type] };
    default:
      return { ...operation, type: types[operation.type] };
  }
}

function statFields({ czxid, mzxid, pzxid, ctime, mtime, owner, ...rest }: Stat): JsonObject {
  return {
    ...rest,
    czxid: longOf(czxid),
    mzxid: longOf(mzxid),
    pzxid: longOf(pzxid),
    ctime: longOf(millisecondsOf(ctime)),
    mtime: longOf(millisecondsOf(mtime)),
    aversion: 0,
    ephemeralOwner: hexOf(owner ?? NO_SESSION),
  };
}

function answerFields({ to, xid, zxid, error, path, data, stat, children, results }: Answer): JsonObject {
  const said = {
    ...(path !== undefined && { path }),
    ...(data !== undefined && { data }),
    ...(children && { children }),
    ...(stat && { stat: statFields(stat) }),
  };
  const each = results?.map((result) => ({
    ...(result.error === 'OK' && results.every((other) => other.error === 'OK')
      ? { type: types[result.type], err: 0 }
      : { type: types.error, err: errors[result.error] }),
    ...(result.path !== undefined && { path: result.path }),
    ...(result.stat && { stat: statFields(result.stat) }),
  }));
  return { xid, zxid: longOf(zxid), err: errors[error], ...(to !== 'ping' && said), ...(each && { results: each }) };
}

// ── Between servers ──

function changeFields(change: Change): JsonObject {
  switch (change.type) {
    case 'create':
      return { path: change.path, data: change.data, acl, ephemeral: change.ephemeral, parentCVersion: 0 };
    case 'createSession':
      return { timeOut: millisecondsOf(change.timeout) };
    case 'error':
      return { err: errors[change.error] };
    case 'multi':
      return { txns: change.changes.map((each) => ({ type: types[each.type], ...changeFields(each) })) };
    case 'closeSession':
      return {};
    case 'delete':
      return { path: change.path };
    case 'check':
      return { path: change.path, version: change.version };
    case 'setData':
      return { path: change.path, data: change.data, version: change.version };
  }
}

function transactionFields({ zxid, session, cxid, time, change }: Transaction): JsonObject {
  return {
    sessionId: hexOf(session),
    cxid,
    txnZxid: longOf(zxid),
    time: longOf(millisecondsOf(time)),
    txnType: types[change.type],
    ...changeFields(change),
  };
}

function snapshotFields({ nodes, sessions }: Database): JsonObject {
  const paths = tableKeys(nodes);
  return {
    sessions: tableValues(sessions).map(({ timeout }, at) => ({
      sessionId: hexOf(tableKeys(sessions)[at]!),
      timeOut: millisecondsOf(timeout),
    })),
    acls: [{ number: '1', acl }],
    nodes: tableValues(nodes).map(({ data, czxid, mzxid, pzxid, ctime, mtime, version, cversion, owner }, at) => ({
      path: paths[at] === '/' ? '' : paths[at]!,
      data,
      acl: '1',
      czxid: longOf(czxid),
      mzxid: longOf(mzxid),
      ctime: longOf(millisecondsOf(ctime)),
      mtime: longOf(millisecondsOf(mtime)),
      version,
      cversion,
      aversion: 0,
      ephemeralOwner: hexOf(owner ?? NO_SESSION),
      pzxid: longOf(pzxid),
    })),
  };
}

type Packet = Extract<Message, { kind: keyof typeof packets }>;

/** @param number the sending server's id */
function packetFields(message: Packet, number: number): JsonObject {
  const head = (zxid: Zxid, rest: JsonObject = {}): JsonObject => ({
    type: packets[message.kind],
    zxid: longOf(zxid),
    ...rest,
  });
  const EPOCH = 0x1_0000_0000;
  switch (message.kind) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return head(message.epoch * EPOCH, { serverid: longOf(number), protocolVersion: 0x1_0000, configVersion: '0' });
    case 'LEADERINFO':
      return head(message.epoch * EPOCH, { protocolVersion: 0x1_0000 });
    case 'ACKEPOCH':
      return head(message.zxid, { epoch: message.epoch });
    case 'SNAP':
      return head(message.zxid, snapshotFields(message.database));
    case 'PROPOSAL':
    case 'INFORM':
      return head(message.transaction.zxid, transactionFields(message.transaction));
    case 'REQUEST': {
      const { type, ...rest } =
        message.asks.type === 'sync' ? { type: types.sync, path: '' } : operationFields(message.asks);
      return head(-1, { sessionId: hexOf(message.session), cxid: message.cxid, requestType: type!, ...rest });
    }
    case 'SYNC':
      return head(0, { sessionId: hexOf(message.session), cxid: message.cxid });
    case 'PING': {
      const sessions = message.touched?.map((session) => ({ sessionId: hexOf(session), timeOut: 0 }));
      return head(message.zxid, sessions ? { sessions } : {});
    }
    case 'REVALIDATE':
      return head(-1, {
        sessionId: hexOf(message.session),
        ...(message.valid === null ? { timeOut: millisecondsOf(message.timeout) } : { valid: message.valid }),
      });
    default:
      return head(message.zxid);
  }
}

function storageFields(message: Extract<Message, { kind: 'Write' | 'Written' }>): JsonObject {
  if (message.kind === 'Write') {
    return {
      method: 'PUT',
      uri: '/export',
      version: 'HTTP/1.1',
      headers: [
        ['Host', 'storage'],
        ['Fencing-Token', String(message.token)],
        ['Content-Length', '0'],
      ],
    };
  }
  const { accepted } = message;
  return {
    version: 'HTTP/1.1',
    code: accepted ? 204 : 412,
    phrase: accepted ? 'No Content' : 'Precondition Failed',
    headers: accepted ? [] : [['Content-Length', '0']],
  };
}

/** @param number the sender's server id, if a server sends the message */
export function fieldsOf(message: Message, number = 1): JsonObject {
  switch (message.kind) {
    case 'ConnectRequest':
      return {
        protocolVersion: 0,
        lastZxidSeen: longOf(message.lastZxidSeen),
        timeOut: millisecondsOf(message.timeout),
        sessionId: hexOf(message.session),
        passwd: passwordOf(message.session),
        readOnly: false,
      };
    case 'ConnectResponse':
      return {
        protocolVersion: 0,
        timeOut: millisecondsOf(message.timeout),
        sessionId: hexOf(message.session),
        passwd: passwordOf(message.session),
        readOnly: false,
      };
    case 'Request':
      return { xid: message.xid, ...operationFields(message.operation) };
    case 'Response':
      return answerFields(message);
    case 'WatcherEvent':
      return { xid: -1, zxid: '-1', err: 0, type: events[message.type], state: CONNECTED, path: message.path };
    case 'Notification': {
      const { standing, vote, round } = message;
      return {
        state: standings[standing],
        leader: longOf(vote.number),
        zxid: longOf(vote.zxid),
        electionEpoch: longOf(round),
        peerEpoch: longOf(vote.epoch),
        version: 2,
        config: '',
      };
    }
    case 'Write':
    case 'Written':
      return storageFields(message);
    default:
      return packetFields(message, number);
  }
}

export function formatOf({ kind }: Message): 'zookeeper' | 'zookeeper-election' | 'zookeeper-quorum' | 'http-1.1' {
  switch (kind) {
    case 'Write':
    case 'Written':
      return 'http-1.1';
    case 'Notification':
      return 'zookeeper-election';
    default:
      return kind in packets ? 'zookeeper-quorum' : 'zookeeper';
  }
}

/** Whether the listening side sends this message: a server, the leader or the storage. */
export function isAnswer(message: Message): boolean {
  switch (message.kind) {
    case 'PING':
      return message.touched === null;
    case 'REVALIDATE':
      return message.valid !== null;
    default:
      return [
        'ConnectResponse',
        'Response',
        'WatcherEvent',
        'Written',
        'LEADERINFO',
        'DIFF',
        'TRUNC',
        'SNAP',
        'PROPOSAL',
        'COMMIT',
        'INFORM',
        'NEWLEADER',
        'UPTODATE',
        'SYNC',
      ].includes(message.kind);
  }
}

export const zookeeperBytes: MessageBytes<Message, Json, Config> = {
  below: { tcp: 2181 },
  format: 'zookeeper',
  formatOf,
  isAnswer,
  fields: (message, { from, config }) => fieldsOf(message, 1 + Math.max(0, config.servers.indexOf(from))),
};
