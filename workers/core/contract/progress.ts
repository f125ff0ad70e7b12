/** Long work that a person waits for. */

/**
 * What the work is for: parsing a file, computing a run as far as a step, the digest of its events, or a file of its
 * packets.
 */
export type Task = 'read' | 'run' | 'digest' | 'export';

/** The event that the work has come to, and which part of the whole that is, from 0 to 1. */
export type Progress = { readonly event: number; readonly fraction: number };
