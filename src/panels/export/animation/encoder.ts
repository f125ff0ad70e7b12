/** Encodes successive states of a canvas into a file. */
export type Encoder = {
  readonly extension: string;
  /** Adds the current canvas as a frame that lasts `seconds`. */
  add(seconds: number): Promise<void>;
  finish(): Promise<Blob>;
  cancel(): Promise<void>;
};
