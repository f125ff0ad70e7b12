import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { EVENTS_MAX } from '../../core/model/recording.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import { findRecording } from './input.ts';
import { temporaryFile } from '../testing/terminal.ts';
import { saveRecording } from './save-recording.ts';

test('a recording that could not be opened again replaces no file', async () => {
  const recording = await findRecording(
    path.join(import.meta.dirname, '../../io/fixtures/release-0.2/hunt-failure.json'),
    catalog,
  );
  const file = temporaryFile('failure.json', 'earlier');
  expect(() => saveRecording(file, { ...recording, events: EVENTS_MAX + 1 }, registry)).toThrow(
    /failure\.json: .*events/,
  );
  expect(readFileSync(file, 'utf8')).toBe('earlier');
  saveRecording(file, recording, registry);
  expect(await findRecording(file, catalog)).toEqual(recording);
});
