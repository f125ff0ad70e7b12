/** From the source of a node to the protocol that runs it. */
import type { ProtocolEntry } from '../../core/model/protocol.ts';
import { definitionWith } from '../../protocols/maelstrom/maelstrom/definition.ts';
import { Transcripts } from '../../protocols/maelstrom/maelstrom/transcript.ts';
import { programOf } from './nodes/program.ts';

/**
 * @param keepsSteps false where runs only go forward
 * @throws InputError where the source is no program
 */
export async function nodeProtocolOf(source: string, keepsSteps: boolean): Promise<ProtocolEntry> {
  const transcripts = new Transcripts(await programOf(source, 'code'), keepsSteps);
  return definitionWith(() => transcripts);
}

export const loadNode = async (source: string): Promise<ProtocolEntry> => nodeProtocolOf(source, true);
