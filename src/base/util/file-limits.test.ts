import { expect, test } from 'vitest';
import { CAPTURE_BYTES_MAX, CAPTURE_FILE_BYTES_MAX, PACKETS_MAX } from '../../../workers/io/captures/file.ts';
import { BYTES_MAX, SAVED_BYTES_MAX } from '../../../workers/io/text/decode.ts';
import { LINKS_MAX, NODES_MAX } from '../../../workers/io/graphs/graph.ts';
import { SPANS_MAX } from '../../../workers/io/traces/large-file.ts';
import { limits } from './file-limits.ts';

// The page may not know the formats; what it says of their limits must still be true.
test('the limits that are said are those that are kept', () => {
  expect(limits).toEqual({
    bytes: BYTES_MAX,
    savedBytes: SAVED_BYTES_MAX,
    captureBytes: CAPTURE_BYTES_MAX,
    captureFileBytes: CAPTURE_FILE_BYTES_MAX,
    packets: PACKETS_MAX,
    spans: SPANS_MAX,
    nodes: NODES_MAX,
    links: LINKS_MAX,
  });
});
