import { readFileSync } from 'node:fs';
import type { Result } from '../../core/contract/run.ts';
import { InputError } from '../text/input-error.ts';
import { asGraph, asRecording, asScenario, openFile } from '../file.ts';

/** A file of `fixtures`, as bytes. */
export function fixture(name: string): Uint8Array {
  return readFileSync(new URL(`../fixtures/${name}`, import.meta.url));
}

export function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** The message of a reader's InputError. Any other error is a bug in the reader. */
export function complaint(read: () => unknown): string {
  try {
    read();
  } catch (error) {
    if (error instanceof InputError) return error.message;
    throw error;
  }
  return 'no complaint';
}

export const openGraph = (...file: Parameters<typeof openFile>) => asGraph(openFile(...file));

export const openScenario = (...file: Parameters<typeof openFile>) => asScenario(openFile(...file));

export const openRecording = (...file: Parameters<typeof openFile>) => asRecording(openFile(...file));

export function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}
