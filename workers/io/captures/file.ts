/** Captures as tcpdump, Wireshark and others write them: packets with their times. */

/** A packet as it was seen at one place. */
export type CapturedPacket = {
  /** Since 1970 (ns). */
  readonly at: bigint;
  /** How its bytes begin (tcpdump.org/linktypes.html). */
  readonly link: number;
  /** Where it was seen: the number of an interface. */
  readonly place: number;
  readonly bytes: Uint8Array;
  /** With what was not captured. */
  readonly length: number;
  /** Where it stands in the file. */
  readonly offset: number;
};

export type CaptureFile = {
  readonly packets: readonly CapturedPacket[];
  /** Names of addresses, where the file tells them. */
  readonly names: ReadonlyMap<string, string>;
  /** It ends in the middle of a packet, as when whoever wrote it was stopped. */
  readonly isCutOff: boolean;
};

/** Whether a packet is kept. A reader asks this of each packet, in the order of the file. */
export type Keep = (packet: CapturedPacket) => boolean;

/** The largest file of which a part can be opened. It stays in memory while its packets are chosen. */
export const CAPTURE_FILE_BYTES_MAX = 750_000_000;

/** The most bytes of packets in a run, and of a file that is unpacked: as many packets as below, of usual lengths. */
export const CAPTURE_BYTES_MAX = 64_000_000;

/** More packets than anybody steps through, and few enough for a phone. */
export const PACKETS_MAX = 100_000;

/** Longer than any packet (`MAXIMUM_SNAPLEN` of libpcap): what says so is damaged. */
export const PACKET_BYTES_MAX = 262_144;
