/** Progress of long work that the user waits for. */

/** The kind of long work: parsing a file, computing a run up to an event, computing a digest, or exporting packets. */
export type Task = 'read' | 'run' | 'digest' | 'export';

/** The event that the work has reached, unless it reads a file, and the completed fraction of the work (0 to 1). */
export type Progress = { readonly event?: number; readonly fraction: number };
