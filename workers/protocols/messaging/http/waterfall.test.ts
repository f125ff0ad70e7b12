// The waterfall of requests: what each file waited for.
import { expect, test, vi } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { ActivityRow } from '../../../core/model/presentation/chart.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { run } from '../../../dev/testing/run.ts';
import { chunks } from '../scenarios/web/chunks.ts';
import { eavesdropper } from '../scenarios/web/eavesdropper.ts';
import { flowControl } from '../scenarios/web/flow-control.ts';
import { goAway } from '../scenarios/web/go-away.ts';
import { overUdp } from '../scenarios/web/over-udp.ts';
import { pageLoad } from '../scenarios/web/page-load.ts';
import { phases as withLookup } from '../scenarios/web/phases.ts';
import { post } from '../scenarios/web/post.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { waterfall } from './waterfall.ts';

function rowsOf(scenario: Scenario, set: JsonObject = {}): readonly ActivityRow[] {
  const { events, kernel } = run(applySettings(scenario, { set }, registry), scenario.horizon);
  const value = events.reduce(
    (before, event) => waterfall.step(before, event, kernel.worldView, vi.fn()),
    waterfall.initial,
  );
  return waterfall.read(value, events.at(-1)!.time, kernel.worldView, vi.fn(), vi.fn()).activity!;
}

/** What a file waited for, one after the other, and how long (ms). */
const phases = ({ spans }: ActivityRow): readonly unknown[] =>
  spans.map(({ kind, text, from, until }) => [text || kind, Math.round((until! - from) / MILLISECOND)]);
const heldUp = (rows: readonly ActivityRow[]): readonly string[] =>
  rows.flatMap(({ node, spans }) =>
    spans.some(({ kind, from, until }) => kind === 'held' && until! - from > 10 * MILLISECOND) ? [node] : [],
  );

test('a pause says that flow control causes it', () => {
  const blocked = (set: JsonObject) =>
    rowsOf(flowControl, set).flatMap(({ node, spans }) =>
      spans.some(({ text }) => text === 'window = 0') ? node : [],
    );
  expect(blocked({})).toContain('/file-3');
  expect(blocked({ connectionWindow: 1_000_000 })).toEqual(['/file-1']);
});

test('a first request waits for a round trip of TCP, one of TLS, and its own: RFC 9293, section 3.5, and RFC 8446, section 2', () => {
  expect(phases(rowsOf(eavesdropper)[0]!).slice(0, 3)).toEqual([
    ['TCP', 50],
    ['TLS', 51],
    ['pauses', 52],
  ]);
  expect(phases(rowsOf(eavesdropper, { encrypted: false })[0]!).slice(0, 2)).toEqual([
    ['TCP', 50],
    ['pauses', 51],
  ]);
});

test('the lookup of the name comes before the connection, and counts into the time of the request', () => {
  const [page] = rowsOf(withLookup);
  // 8 ms each way to the resolver, which needs 20 ms.
  expect(phases(page!).slice(0, 3)).toEqual([
    ['DNS', 36],
    ['TCP', 50],
    ['TLS', 51],
  ]);
  expect(page!.says[0]!.args?.['took']).toBeCloseTo(page!.spans.at(-1)!.until! / MILLISECOND, 1);
  expect(phases(rowsOf(withLookup, { looksUp: false })[0]!)[0]).toEqual(['TCP', 50]);
});

test('a request on an open connection does not wait for one', () => {
  const [, first, second] = rowsOf(pageLoad);
  expect(phases(first!)[0]).toEqual(['pauses', 51]);
  expect(phases(second!)[0]).toEqual(['TCP', 51]);
});

test('the wait for a free connection counts into the time of a file, in its row and in the headline', () => {
  const set = { connections: 1 };
  const [page, ...files] = rowsOf(pageLoad, set);
  const last = files.at(-1)!;
  expect(last.spans[0]).toMatchObject({ kind: 'waits', from: page!.spans.at(-1)!.until });
  const took = (last.spans.at(-1)!.until! - last.spans[0]!.from) / MILLISECOND;
  expect(last.says[0]!.args?.['took']).toBeCloseTo(took, 1);
  const { kernel } = run(applySettings(pageLoad, { set }, registry), pageLoad.horizon);
  expect(kernel.folds.headline(kernel.world)!.delayP99Ms! / took).toBeCloseTo(1, 1);
});

test('a file that the first server answers does not wait for the connection to the second', () => {
  const connects = rowsOf(goAway).map(({ spans }) => spans.some(({ text }) => text === 'TCP'));
  expect(connects).toEqual([true, false, false, false, true, true, true]);
});

test('a file that is asked for while its connection is being opened waits for it too', () => {
  const connects = rowsOf(goAway, goAway.opening.beside).map(({ spans }) => spans.some(({ text }) => text === 'TCP'));
  expect(connects).toEqual([true, false, false, true, true, true, true]);
});

test('the bar of a response that breaks off ends with its last bytes', () => {
  const cut = happens('cut', 250 * MILLISECOND, { kind: 'cut', link: 'C-S' });
  const { spans } = rowsOf({ ...chunks, interventions: [cut] })[0]!;
  expect(spans.findLast(({ kind }) => kind === 'works')!.until).toBeCloseTo(262 * MILLISECOND, -7);
  expect(spans.at(-1)).toMatchObject({ kind: 'pauses', until: null });
});

test('behind a lost segment wait the bytes of one file over HTTP/1.1, and of nearly all over HTTP/2', () => {
  expect(heldUp(rowsOf(pageLoad))).toHaveLength(1);
  expect(heldUp(rowsOf(pageLoad, { version: '2' })).length).toBeGreaterThanOrEqual(5);
});

test('over QUIC only the file with the gap waits, after the same loss', () => {
  expect(heldUp(rowsOf(overUdp)).length).toBeGreaterThanOrEqual(4);
  expect(heldUp(rowsOf(overUdp, { transport: 'quic' }))).toHaveLength(1);
});

test('an order that the server refuses shows the status, and is not called done', () => {
  expect(rowsOf(post).at(-1)!.says).toMatchObject([{ key: 'http.activity.done' }]);
  expect(rowsOf(post, post.opening.beside).at(-1)!.says).toEqual([
    { key: 'http.activity.refused', args: { refusal: '400 Bad Request' } },
  ]);
});

test('a browser that has crashed waits for nothing', () => {
  const interventions = [happens('crash', 60 * MILLISECOND, { kind: 'crash', node: 'C' })];
  const [page] = rowsOf({ ...chunks, interventions });
  expect(page!.spans.at(-1)!.until).toBe(60 * MILLISECOND);
  expect(page!.says).toEqual([{ key: 'http.activity.failed' }]);
});

test.each(['tcp', 'quic'])('over %s, a lost packet is marked in the row of its file', (transport) => {
  const losses = rowsOf(overUdp, { transport }).flatMap(({ marks }) => marks.map(({ kind }) => kind));
  expect(losses).toEqual(['lost']);
  expect(rowsOf(eavesdropper).flatMap(({ marks }) => marks)).toEqual([]);
});
