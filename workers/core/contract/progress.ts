/** Progress of long work that the user waits for. */

/**
 * The kind of long work: parsing a file, computing a run up to an event, comparing two runs, finding a unit to follow,
 * computing a digest, or exporting packets.
 */
export type Task = 'read' | 'run' | 'answer' | 'follow' | 'digest' | 'export';

/** The number of the event reached so far (absent for a file and a comparison), and the completed fraction (0 to 1). */
export type Progress = { readonly event?: number; readonly fraction: number };
