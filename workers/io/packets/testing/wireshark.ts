/** Wireshark itself, compiled to WebAssembly. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import load, { type TreeItem } from '@goodtools/wiregasm/dist/wiregasm.js';

const silent = (): void => undefined;
const FILE = '/uploads/capture.pcapng';

export interface Opened {
  /** Numbers of the packets that match a display filter. */
  readonly matching: (filter: string) => readonly number[];
  /** The fields of a packet, with their groups. */
  readonly lines: (packet: number) => readonly TreeItem[];
}

function* within(tree: ReturnType<TreeItem['tree']['get']>['tree']): Iterable<TreeItem> {
  for (let at = 0; at < tree.size(); at++) {
    const line = tree.get(at);
    yield line;
    yield* within(line.tree);
  }
}

/** @returns a function that opens a capture and passes it to a callback */
export async function wireshark(): Promise<<Result>(file: Uint8Array, look: (opened: Opened) => Result) => Result> {
  const folder = path.dirname(fileURLToPath(import.meta.resolve('@goodtools/wiregasm/dist/wiregasm.js')));
  const program = await load({ locateFile: (name) => path.join(folder, name), print: silent, printErr: silent });
  program.init();
  for (const protocol of ['ip', 'tcp', 'udp']) program.setPref(protocol, 'check_checksum', 'TRUE');
  return (file, look) => {
    program.FS.writeFile(FILE, file);
    const session = new program.DissectSession(FILE);
    if (session.load().code !== 0) throw new Error('Wireshark does not open this file');
    const result = look({
      matching(filter) {
        const { frames } = session.getFrames(filter, 0, 0);
        return Array.from({ length: frames.size() }, (_, at) => frames.get(at).number);
      },
      lines: (packet) => [...within(session.getFrame(packet).tree)],
    });
    session.delete();
    return result;
  };
}
