import type { Recording } from '../../service/contract.ts';
import { savedFile } from '../../io/file.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { inFile } from './input.ts';
import { writeFile } from './output.ts';

/** @throws CommandError where the file cannot be written, or could not be opened again */
export function saveRecording(file: string, recording: Recording, registry: Registry): void {
  const bytes = inFile(file, () => savedFile(recording, registry));
  writeFile(file, bytes);
}
