/** The networks that people write as text. */
import type { NetworkFormat } from './graphs/detect.ts';
import { readEdgeList } from './graphs/edge-list.ts';
import type { Graph } from './graphs/graph.ts';
import { readMermaid } from './graphs/mermaid.ts';

/**
 * @param name the graph's name where the file gives none
 * @throws InputError
 */
export async function readNetwork(format: NetworkFormat, text: string, name: string): Promise<Graph> {
  if (format === 'dot') return (await import('./graphs/dot.ts')).readDot(text, name);
  if (format === 'containerlab') return (await import('./configs/containerlab.ts')).readContainerlab(text, name);
  return format === 'mermaid' ? readMermaid(text, name) : readEdgeList(text, name);
}
