// The service that the page talks to, as it runs in Node.
import { describe, expect, test } from 'vitest';
import { CONTRACT_VERSION, type Result, type RunInfo, type Simulator } from './contract.ts';
import type { Json } from '../core/util/json.ts';
import { MILLISECOND, SECOND } from '../core/model/time.ts';
import { createSimulator } from './simulator.ts';
import { chatterRegistry, chatterScenario } from '../dev/testing/chatter.ts';
import { lineOf } from '../dev/testing/small.ts';
import { catalog } from '../protocols/registry.ts';
import { catalogOf } from '../dev/testing/catalog.ts';

const scenario = chatterScenario(lineOf(['a', 'b', 'c']), {}, { id: 'message-chatter', horizon: 200 * MILLISECOND });
const at = { time: 10 * MILLISECOND, done: 0, order: 0 };

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.problem.key);
  return result.value;
}

async function opened(): Promise<{ simulator: Simulator; run: RunInfo['run'] }> {
  const simulator = createSimulator(catalogOf(chatterRegistry, [scenario]));
  return { simulator, run: valueOf(await simulator.open({ scenario: scenario.id })).run };
}
const chunkRequest = (run: string, first: number, branch = 0) => ({ run, branch, first, length: 20, watch: 'a' });

describe('opening', () => {
  test('answers the handshake with its version', async () => {
    expect(await createSimulator(catalogOf([])).hello(0)).toEqual({ version: CONTRACT_VERSION });
  });

  test('a built-in scenario by its id', async () => {
    const info = valueOf(
      await createSimulator(catalogOf(chatterRegistry, [scenario])).open({ scenario: scenario.id, seed: 5 }),
    );
    expect(info).toMatchObject({
      scenario: { id: 'message-chatter', seed: 5 },
      branches: [{ branch: 0, parent: null }],
    });
  });

  test('a scenario as such', async () => {
    const info = valueOf(
      await createSimulator(catalogOf(chatterRegistry)).open({
        scenario: JSON.parse(JSON.stringify(scenario)) as Json,
      }),
    );
    expect(info.scenario).toEqual(scenario);
  });

  test('what is wrong comes back as a problem to read, not as an exception', async () => {
    const simulator = createSimulator(catalogOf(chatterRegistry));
    for (const request of [{ scenario: 'nothing' }, { scenario: { version: 1 } }, { scenario: [] }]) {
      const result = await simulator.open(request);
      expect(result).toMatchObject({ ok: false, problem: { key: expect.any(String), args: expect.any(Object) } });
    }
  });

  test('a file that is no graph, scenario or recording is a problem', async () => {
    const bytes = new TextEncoder().encode('what is this');
    expect(await createSimulator(catalogOf(chatterRegistry)).summarize('x.txt', bytes)).toMatchObject({ ok: false });
  });
});

describe('measuring', () => {
  test('up to an event is the same whenever it is asked, and up to none is nothing', async () => {
    const { simulator, run } = await opened();
    const chunk = await simulator.chunk(chunkRequest(run, 10), 'current');
    const early = await simulator.measure(run, 0, 10);
    expect(early).toMatchObject({ branch: 0, event: 10, time: chunk!.events[0]!.time });
    const late = await simulator.measure(run, 0, 60);
    expect(late!.time).toBeGreaterThan(early!.time);
    expect(await simulator.measure(run, 0, 10)).toEqual(early);
    expect(await simulator.measure(run, 0, -1)).toMatchObject({ event: -1, time: 0, drops: {} });
  });

  test('long after the last event finds nothing in the trailing window', async () => {
    const simulator = createSimulator(catalog);
    const { run } = valueOf(await simulator.open({ scenario: 'paxos-round' }));
    const last = (await simulator.chunk({ run, branch: 0, first: 0, length: 100, watch: null }, 'current'))!.events.at(
      -1,
    )!;
    const recentAt = async (time: number) =>
      (await simulator.measure(run, 0, last.event, 'playhead', [], time))!.work!.headline.recent;
    expect((await recentAt(last.time + 10 * SECOND)).done).toBe(0);
    expect((await recentAt(last.time)).done).toBe(1);
  });

  test('after the last event is taken at the playhead, and only without one at the horizon', async () => {
    const simulator = createSimulator(catalog);
    const duel = valueOf(await simulator.open({ scenario: 'paxos-two-proposers' })).scenario;
    // Without proposers the outcome is awaited for ever.
    const crashes = ['S1', 'S2'].map((node, order) => ({
      id: node,
      at: { ...at, time: 1240 * MILLISECOND, order },
      do: { kind: 'crash', node },
    }));
    const crashed = { ...duel, interventions: [...duel.interventions, ...crashes] } as Json;
    const { run } = valueOf(await simulator.open({ scenario: crashed }));
    const last = await simulator.locate(run, 0, duel.horizon);
    const readAt = async (playhead?: number) =>
      (await simulator.measure(run, 0, last, 'playhead', [], playhead))!.work!.headline;
    expect(await readAt(2 * SECOND)).toMatchObject({ time: 2 * SECOND });
    expect(await readAt()).toMatchObject({ time: duel.horizon });
  });

  test('is called off by a newer question for the same run', async () => {
    const { simulator, run } = await opened();
    const [older, newer] = await Promise.all([simulator.measure(run, 0, 20), simulator.measure(run, 0, 30)]);
    expect(older).toBeNull();
    expect(newer).toMatchObject({ event: 30 });
  });

  test('a run that is closed is no failure: whoever looks at it asks once more', async () => {
    const { simulator, run } = await opened();
    await simulator.close(run);
    expect(await simulator.measure(run, 0, 10)).toBeNull();
  });
});

describe('reading', () => {
  test('a chunk', async () => {
    const { simulator, run } = await opened();
    const chunk = await simulator.chunk(chunkRequest(run, 10), 'current');
    expect(chunk).toMatchObject({ run, branch: 0, watch: 'a', opening: { event: 9 } });
    expect(chunk!.events.map((event) => event.event)).toEqual(Array.from({ length: 20 }, (_, index) => index + 10));
  });

  test('a newer request for the same slot calls the older off', async () => {
    const { simulator, run } = await opened();
    const [older, other, newer] = await Promise.all([
      simulator.chunk(chunkRequest(run, 50), 'current'),
      simulator.chunk(chunkRequest(run, 60), 'ahead'),
      simulator.chunk(chunkRequest(run, 70), 'current'),
    ]);
    expect([older, other?.opening.event, newer?.opening.event]).toEqual([null, 59, 69]);
  });

  test('the event at a time, and the state of a process after it', async () => {
    const { simulator, run } = await opened();
    const event = await simulator.locate(run, 0, at.time);
    const chunk = await simulator.chunk(chunkRequest(run, event), 'current');
    expect(chunk!.events[0]!.time).toBeLessThanOrEqual(at.time);
    expect(chunk!.events[1]!.time).toBeGreaterThan(at.time);
    expect(await simulator.inspect(run, 0, event, 'a', 'chatter')).toMatchObject({
      event,
      state: { lives: 1 },
      panels: [{ id: 'chatter' }],
    });
    expect(await simulator.inspect(run, 0, event, 'a', 'nothing')).toBeNull();
  });

  test('the index grows to the horizon, and on when asked', async () => {
    const { simulator, run } = await opened();
    expect((await simulator.index(run, 0)).computing).toBe(true);
    await simulator.digest(run, 0);
    const known = await simulator.index(run, 0);
    expect(known.time).toBeLessThanOrEqual(scenario.horizon);
    const far = await simulator.locate(run, 0, SECOND);
    expect((await simulator.index(run, 0)).events).toBe(far + 1);
  });
});

describe('a long computation', () => {
  const week = 7 * 24 * 3600 * SECOND;

  test('says how far it has got, and can be ended there', async () => {
    const { simulator, run } = await opened();
    const sought = simulator.locate(run, 0, week);
    await simulator.chunk(chunkRequest(run, 500), 'current');
    const index = await simulator.index(run, 0);
    expect(index).toMatchObject({ computing: true, ended: false });
    expect(index.events).toBeGreaterThanOrEqual(500);
    await simulator.interrupt(run);
    expect(await sought).toBe(index.events - 1);
  });

  test('is called off by whoever seeks another time, and by closing', async () => {
    const { simulator, run } = await opened();
    const far = simulator.locate(run, 0, week);
    const near = await simulator.locate(run, 0, at.time);
    expect(await far).toBeLessThanOrEqual(near);
    const again = simulator.locate(run, 0, week);
    await simulator.close(run);
    expect(await again).toBeGreaterThanOrEqual(near);
  });

  test('the index reports computing while a seek goes beyond the horizon', async () => {
    const { simulator, run } = await opened();
    await simulator.digest(run, 0);
    await simulator.locate(run, 0, scenario.horizon);
    expect((await simulator.index(run, 0)).computing).toBe(false);
    const sought = simulator.locate(run, 0, week);
    expect((await simulator.index(run, 0)).computing).toBe(true);
    await simulator.interrupt(run);
    await sought;
  });
});

describe('branching', () => {
  test('both branches can be read, and their digests part where they do', async () => {
    const { simulator, run } = await opened();
    const info = valueOf(await simulator.branch(run, 0, { kind: 'add', at, do: { kind: 'cut', link: 'a-b' } }));
    expect(await simulator.digest(run, 1, info.forkEvent)).toBe(await simulator.digest(run, 0, info.forkEvent));
    expect(await simulator.digest(run, 1, info.forkEvent + 1)).not.toBe(
      await simulator.digest(run, 0, info.forkEvent + 1),
    );
    expect((await simulator.chunk(chunkRequest(run, info.forkEvent, 1), 'current'))!.events[0]).toMatchObject({
      time: at.time,
      input: { kind: 'intervention' },
    });
    expect((await simulator.index(run, 1)).marks.some((mark) => mark.kind === 'intervention')).toBe(true);
    expect((await simulator.index(run, 0)).marks.some((mark) => mark.kind === 'intervention')).toBe(false);
  });

  test('removing an intervention that is not there is a problem', async () => {
    const { simulator, run } = await opened();
    expect(await simulator.branch(run, 0, { kind: 'remove', id: 'x' })).toEqual({
      ok: false,
      problem: { key: 'branch.no-intervention', args: { id: 'x' } },
    });
  });

  test('an exported recording, opened as a file, is the same run with its branches', async () => {
    const { simulator, run } = await opened();
    valueOf(await simulator.branch(run, 0, { kind: 'add', at, do: { kind: 'crash', node: 'b' } }));
    await simulator.digest(run, 1);
    const recording = await simulator.export(run, 1, 7);
    const bytes = new TextEncoder().encode(JSON.stringify(recording));
    expect(valueOf(await simulator.summarize('run.json', bytes))).toEqual({ kind: 'recording', title: 'Small' });
    const again = valueOf(await simulator.openFile({ name: 'run.json', bytes, protocol: 'dijkstra' }));
    expect(again.branches).toHaveLength(2);
    expect(again.recorded).toMatchObject({ branch: 1, playhead: 7, changed: [] });
    expect(await simulator.digest(again.run, 1, recording.events)).toBe(recording.digest);
  });

  test('a shared link, opened, is the same run; a damaged one is a problem', async () => {
    const { simulator, run } = await opened();
    valueOf(await simulator.branch(run, 0, { kind: 'add', at, do: { kind: 'cut', link: 'a-b' } }));
    const link = await simulator.share(run, 1, 12);
    const again = valueOf(await simulator.openLink(link ?? ''));
    expect(again.branches).toEqual([
      expect.objectContaining({ branch: 0 }),
      expect.objectContaining({ branch: 1, edit: { kind: 'add', id: 'i1', at, do: { kind: 'cut', link: 'a-b' } } }),
    ]);
    expect(again.recorded).toMatchObject({ branch: 1, playhead: 12 });
    expect(await simulator.openLink((link ?? '').slice(0, -9))).toEqual({
      ok: false,
      problem: { key: 'link.damaged', args: {} },
    });
  });

  test('a run that was closed is not there any more', async () => {
    const { simulator, run } = await opened();
    const reading = simulator.chunk(chunkRequest(run, 0), 'current');
    await simulator.close(run);
    expect(await reading).toBeNull();
    await expect(simulator.index(run, 0)).rejects.toThrow(run);
  });
});
