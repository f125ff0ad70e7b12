/** Progress of long work that the user waits for. */

/** The kind of long work: parsing a file, computing a run up to an event, computing a digest, or exporting packets. */
export type Task = 'read' | 'run' | 'digest' | 'export';

/** The number of the event reached so far (absent while a file is parsed), and the completed fraction (0 to 1). */
export type Progress = { readonly event?: number; readonly fraction: number };
