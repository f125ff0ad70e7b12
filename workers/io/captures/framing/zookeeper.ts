/** The framing of ZooKeeper: between client and server, between a leader and its learners, and of votes. */
import { hasAt, u32At } from '../bytes.ts';
import { behindLength } from './brokers.ts';
import { MORE, NONE, type Framing } from './framing.ts';

export const zookeeper: Framing = { length: (bytes, at) => behindLength(bytes, at, 8) };

const ABSENT = 0xffff_ffff;
const [FOLLOWERINFO, SNAP, OBSERVERINFO, TYPE_MAX] = [11, 15, 16, 19];
const SNAPSHOT_END = 'BenWasHere';
const IDENTITIES_MAX = 100;

/** The end of the buffer that begins at `at`; past the available bytes if its length has not arrived. */
function afterBuffer(bytes: Uint8Array, at: number): number {
  if (bytes.length < at + 4) return Infinity;
  return at + 4 + (u32At(bytes, at) === ABSENT ? 0 : u32At(bytes, at));
}

/** Type, zxid, data, and a vector of identities. After SNAP comes the whole tree, which has no length. */
function packetLength(bytes: Uint8Array, at: number): number {
  if (bytes.length < at + 4) return MORE;
  const type = u32At(bytes, at);
  if (type < 1 || type > TYPE_MAX) return NONE;
  let end = afterBuffer(bytes, at + 12) + 4;
  if (bytes.length < end) return MORE;
  const identities = u32At(bytes, end - 4) === ABSENT ? 0 : u32At(bytes, end - 4);
  if (identities > IDENTITIES_MAX) return NONE;
  for (let buffers = 2 * identities; buffers > 0; buffers--) end = afterBuffer(bytes, end);
  if (type !== SNAP) return end === Infinity ? MORE : end - at;
  for (; end < bytes.length; end++) if (hasAt(bytes, end, SNAPSHOT_END)) return end + SNAPSHOT_END.length - at;
  return MORE;
}

export const zookeeperQuorum: Framing = { length: packetLength };

/** Bytes of a vote without its configuration, and of an introduction before its address. */
const [VOTE_BYTES, INTRODUCTION_BYTES] = [44, 16];

const isIntroduction = (bytes: Uint8Array, at: number): boolean =>
  u32At(bytes, at) === ABSENT && u32At(bytes, at + 4) >>> 1 === 0xffff_0000 >>> 1;

export const zookeeperElection: Framing = {
  length(bytes, at) {
    if (bytes[at] !== 0xff) return behindLength(bytes, at, VOTE_BYTES);
    if (bytes.length < at + INTRODUCTION_BYTES + 4) return MORE;
    return isIntroduction(bytes, at) ? afterBuffer(bytes, at + INTRODUCTION_BYTES) - at : NONE;
  },
};

/** The format of a connection between two servers that begins with these bytes, on whatever port. */
export function formatBetweenServers(bytes: Uint8Array): string | null {
  const [first, size] = [u32At(bytes, 0), u32At(bytes, 12)];
  if ((first === FOLLOWERINFO || first === OBSERVERINFO) && size === 20 && u32At(bytes, 36) === ABSENT) {
    return 'zookeeper-quorum';
  }
  const isVote = u32At(bytes, 4) < 4 && u32At(bytes, 40) === 2 && first === VOTE_BYTES + u32At(bytes, 44);
  return isVote || isIntroduction(bytes, 0) ? 'zookeeper-election' : null;
}
