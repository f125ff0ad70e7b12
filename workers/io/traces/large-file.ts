/** Streams traces, so that only their spans are in memory, and beyond the limit only the latest. */
import type { CaptureOptions, PickedFile } from '../../core/model/attachment.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { IndexedCapture } from '../../protocols/messaging/capture/contents.ts';
import { INLINE_PACKETS_MAX, type WithProgress } from '../captures/file.ts';
import { scenarioOf } from '../captures/scenario.ts';
import { BLOCK_BYTES, bytesFrom, type FileBytes } from '../file-bytes.ts';
import { baseName } from '../formats.ts';
import { decoderOf, encodingOf } from '../text/encoding.ts';
import { fileError } from '../text/file-error.ts';
import { gunzipPieces, isGzip, type Piece } from '../text/gzip.ts';
import { InputError } from '../text/input-error.ts';
import { traceFormatOf, type TraceFormat } from './detect.ts';
import { ObjectCutter } from './json-objects.ts';
import { LatestTraces } from './latest.ts';
import { replaySpans } from './read.ts';
import { spansIn } from './spans.ts';

export const SPANS_MAX = 500_000;

/** The uncompressed size limit. Jaeger writes half of this for the maximum number of spans. */
export const TRACE_BYTES_MAX = 2_000_000_000;

/** Several files may have been joined: plain ones, then gzipped ones. JSON never has gzip's first byte. */
function* piecesOf(file: FileBytes): Generator<Piece, void, void> {
  for (let read = 0; read < file.length;) {
    const rest = bytesFrom(file, read);
    if (isGzip(rest)) {
      if (yield* gunzipPieces(rest)) return;
      throw fileError('file.gzip-damaged');
    }
    const block = rest.subarray(0, BLOCK_BYTES);
    const packed = block.indexOf(0x1f, 1);
    const bytes = packed < 0 ? block : block.subarray(0, packed);
    yield { bytes, read };
    read += bytes.length;
  }
}

/** Whether a file is worth reading as traces, by its first piece. */
export function holdsTraces(file: FileBytes): boolean {
  const [first] = piecesOf(file);
  // UTF-16 has zeros between the letters.
  const start = new TextDecoder().decode(first?.bytes.subarray(0, 65_536)).replace(/[\0\uFFFD]/g, '');
  return /^\s*[[{]/.test(start) && /"(resourceSpans|resource_spans|batches|traceI[dD])"\s*:/.test(start);
}

/** @returns the formats in the file; none where its first object is no trace */
function* collectSpans(file: FileBytes, traces: LatestTraces): WithProgress<readonly TraceFormat[]> {
  const [cutter, formats] = [new ObjectCutter(), new Set<TraceFormat>()];
  let decoder: TextDecoder | undefined;
  let size = 0;
  for (const { bytes, read } of piecesOf(file)) {
    size += bytes.length;
    const known = Math.max(size, file.length);
    if (known > TRACE_BYTES_MAX) throw new InputError('file.too-large', { bytes: known, maximum: TRACE_BYTES_MAX });
    decoder ??= decoderOf(encodingOf(bytes));
    for (const object of cutter.cut(decoder.decode(bytes, { stream: true }))) {
      const format = traceFormatOf(object);
      if (!format && formats.size === 0) return [];
      if (!format) continue;
      formats.add(format);
      for (const span of spansIn(object, format)) traces.add(span);
    }
    yield read / file.length;
  }
  cutter.finish();
  return [...formats];
}

/** Like `readingCapture`, for a file that `holdsTraces`. */
export function* readingTraces(
  name: string,
  file: FileBytes,
  options: CaptureOptions = {},
  picked?: PickedFile,
): WithProgress<Scenario | null> {
  if (Object.keys(options).length > 0) throw new InputError('capture.options');
  const traces = new LatestTraces(SPANS_MAX);
  const formats = yield* collectSpans(file, traces);
  if (formats.length === 0) return null;
  const { spans, dropped } = traces.finish();
  const run = replaySpans(spans, formats.join(', '), baseName(name));
  const attachment = { name: name.replace(/^.*[/\\]/, ''), size: file.length, options, ...(picked && { picked }) };
  const contents = { packets: run.packets, requests: run.requests ?? [] };
  const latest = { key: 'warning.spans-latest', args: { maximum: SPANS_MAX, count: dropped } } as const;
  return scenarioOf({
    ...run,
    ...(spans.length > INLINE_PACKETS_MAX && { attachment: new IndexedCapture(attachment, contents) }),
    warnings: dropped > 0 ? [latest, ...run.warnings] : run.warnings,
  });
}
