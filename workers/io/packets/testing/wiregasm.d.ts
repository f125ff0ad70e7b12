/** The subset of Wiregasm that we use, from its `types.d.ts`; the part that Node can load has no types. */
declare module '@goodtools/wiregasm/dist/wiregasm.js' {
  type Vector<Item> = { size(): number; get(index: number): Item };
  /**
   * A line of Wireshark's packet details: `filter` begins with the name of a field, whose bytes are in the data source
   * with this number.
   */
  export type TreeItem = {
    readonly label: string;
    readonly filter: string;
    readonly start: number;
    readonly length: number;
    readonly data_source_idx: number;
    readonly tree: Vector<TreeItem>;
  };
  type Session = {
    load(): { readonly code: number };
    getFrames(
      filter: string,
      skip: number,
      limit: number,
    ): { readonly matched: number; readonly frames: Vector<{ readonly number: number }> };
    getFrame(number: number): { readonly tree: Vector<TreeItem> };
    delete(): void;
  };
  type Wiregasm = {
    readonly FS: { writeFile(path: string, data: Uint8Array): void };
    readonly DissectSession: new (path: string) => Session;
    init(): boolean;
    setPref(module: string, key: string, value: string): void;
  };
  export default function load(options: {
    readonly locateFile: (name: string) => string;
    readonly print: (line: string) => void;
    readonly printErr: (line: string) => void;
  }): Promise<Wiregasm>;
}
