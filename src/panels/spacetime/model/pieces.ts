/** The cache of a session's diagram pieces, and the pending request. */
import { createStore } from 'zustand/vanilla';
import { getOrInsert } from '../../../../workers/core/util/map.ts';
import type { BranchId, BranchInfo } from '../../../../workers/service/contract.ts';
import { findBranch } from '../../../run/state/branches.ts';
import type { Session } from '../../../run/state/types.ts';
import type { AxisKind, Span } from '../../timeline/axis.ts';
import { chainOf, PIECES_MAX, type Chain } from './chain.ts';
import type { ArrowKind } from './kinds.ts';
import { pieceOf, type DiagramPiece } from './piece.ts';

/** The cache size: a full window of pieces, plus some recently viewed ones. */
const KEPT_MAX = PIECES_MAX + 64;

/**
 * The branch that owns a piece: the parent owns the pieces before a fork. `end`, the first event after the piece, must
 * be shared too, since the piece records its time.
 */
export function ownerOf(branches: readonly BranchInfo[], branch: BranchId, end: number): BranchId {
  let info = findBranch(branches, branch);
  while (info && info.parent !== null && end < info.forkEvent) info = findBranch(branches, info.parent);
  return info?.branch ?? branch;
}

const known = new WeakMap<Session, Pieces>();

export function piecesOf(session: Session): Pieces {
  return getOrInsert(known, session, () => new Pieces(session));
}

class Pieces {
  /** The message kinds seen so far, in order of appearance. */
  readonly kinds = createStore<readonly ArrowKind[]>(() => []);
  private readonly session: Session;
  private readonly listeners = new Set<() => void>();
  /** The cached pieces, in order of arrival. */
  private readonly pieces = new Map<string, DiagramPiece>();
  /** For each branch, the first piece number that is known not to exist. */
  private readonly ends = new Map<BranchId, number>();
  /** The pending read. Chunks are requested from the worker one at a time. */
  private reading: Promise<unknown> = Promise.resolve();
  private asked = false;

  constructor(session: Session) {
    this.session = session;
  }

  /** @param changed called when a piece that a chain lacked has arrived @returns a function that unsubscribes */
  onChange(changed: () => void): () => void {
    this.listeners.add(changed);
    return () => this.listeners.delete(changed);
  }

  /** The cached pieces of a window, starting from `anchor`. Missing pieces are requested one at a time. */
  chain(branch: BranchId, window: Span, kind: AxisKind, anchor: number): Chain {
    const chain = chainOf(window, kind, anchor, (number) => this.at(branch, number), this.ends.get(branch) ?? Infinity);
    if (chain.wanted !== null) void this.fill(branch, chain.wanted);
    return chain;
  }

  /** Requests a chain's missing piece, unless a request is already pending. */
  private async fill(branch: BranchId, number: number): Promise<void> {
    if (this.asked) return;
    this.asked = true;
    try {
      await this.load(branch, number);
    } catch {
      // A crash of the worker is reported elsewhere, and the drawing stays as it is.
      return;
    } finally {
      this.asked = false;
    }
    for (const changed of this.listeners) changed();
  }

  /** A piece from the cache, or from a chunk that the player has loaded. */
  at(branch: BranchId, number: number): DiagramPiece | undefined {
    const key = this.key(branch, number);
    const chunk = this.session.player.chunk();
    const { chunkLength } = this.session;
    const before = this.pieces.get(key);
    if (before || chunk?.branch !== branch || chunk.opening.event + 1 !== number * chunkLength) return before;
    const isPlaceholder = chunk.events.length < chunkLength && chunk.nextTime !== null;
    return isPlaceholder ? undefined : this.keep(key, pieceOf(chunk, chunkLength));
  }

  /** A piece, from the worker if need be; null beyond the end. */
  async load(branch: BranchId, number: number): Promise<DiagramPiece | null> {
    const reading = this.reading.then(
      () => this.read(branch, number),
      () => this.read(branch, number),
    );
    this.reading = reading;
    return reading;
  }

  private async read(branch: BranchId, number: number): Promise<DiagramPiece | null> {
    const there = this.at(branch, number);
    if (there) return there;
    const chunk = await this.session.readChunk(branch, number);
    if (chunk) return this.keep(this.key(branch, number), pieceOf(chunk, this.session.chunkLength));
    this.ends.set(branch, Math.min(number, this.ends.get(branch) ?? Infinity));
    return null;
  }

  private key(branch: BranchId, number: number): string {
    return `${ownerOf(this.session.store.getState().branches, branch, (number + 1) * this.session.chunkLength)} ${number}`;
  }

  private keep(key: string, piece: DiagramPiece): DiagramPiece {
    this.pieces.set(key, piece);
    const met = new Set(this.kinds.getState());
    for (const { kind } of piece.arrows) met.add(kind);
    if (met.size > this.kinds.getState().length) this.kinds.setState([...met], true);
    for (const oldest of this.pieces.keys()) {
      if (this.pieces.size <= KEPT_MAX) break;
      this.pieces.delete(oldest);
    }
    return piece;
  }
}
