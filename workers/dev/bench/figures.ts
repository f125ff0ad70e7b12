/** Puts measured tables into docs/measured-figures.md, between `<!-- bench:PART -->` and `<!-- /bench -->`. */
import os from 'node:os';

const BLOCK = /(<!-- bench:([\w-]+) -->\n)[^]*?(<!-- \/bench -->)/g;

/** The block that describes the machine. Every other block is named after a part of the benchmarks. */
export const MACHINE = 'machine';

export function markedParts(document: string): string[] {
  return [...document.matchAll(BLOCK)].map((match) => match[2]!).filter((name) => name !== MACHINE);
}

/** A goal is for whoever tunes the code, so the manual leaves that column out. */
function withoutGoals(table: string): string {
  return /^.*\| goal +\|\n/.test(table) ? table.replaceAll(/[^|\n]*\|$/gm, '') : table;
}

/** @throws where a block has no text, so that figures of different runs never stand under one machine */
export function withFigures(document: string, texts: ReadonlyMap<string, string>): string {
  return document.replaceAll(BLOCK, (_, opening: string, name: string, closing: string) => {
    const text = texts.get(name);
    if (text === undefined) throw new Error(`Nothing was measured for ${name}`);
    return `${opening}\n${text.split('\n\n').map(withoutGoals).join('\n\n')}\n\n${closing}`;
  });
}

/** @param load the load average before the run */
export function describeMachine(load: number): string {
  const processor = os.cpus()[0]?.model.trim() ?? 'an unknown processor';
  return (
    `The processor was ${processor}, with ${os.availableParallelism()} cores, under ${os.type()} and Node ${process.versions.node}.\n` +
    `The load average was ${load.toFixed(1)} when the run began.`
  );
}
