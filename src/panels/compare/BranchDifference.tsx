import { use, useEffect, useState, type ReactNode } from 'react';
import type { BranchId, Measures, EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { describe } from '../caption/describe.ts';
import { sceneOf } from '../caption/scene.ts';
import { formatInstant, formatNumber } from '../../base/i18n/format.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText, translateOr } from '../../base/i18n/text.ts';
import { whereBranchesDiverge } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';

/** A branch at the first event that differs, and what it measures at the time under the playhead. */
type Side = { readonly chunk: EventChunk; readonly event: TapeEvent | null; readonly measures: Measures | null };
type Found = { readonly sides: readonly [Side, Side] };

type Props = {
  readonly session: Session;
  /** The branch that is looked at, and the other one. */
  readonly branches: readonly [BranchId, BranchId];
  readonly names: readonly [string, string];
};

/** Where two branches part, in words, and what has become of each by now. */
export function BranchDifference({ session, branches: [own, other], names }: Props): ReactNode {
  const text = useText();
  const { pair, compareBranch } = use(CompareContext);
  const [found, setFound] = useState<Found | null>(null);
  useEffect(() => {
    let left = false;
    // A worker that died is told of elsewhere.
    void differenceOf(session, own, other).then(
      (difference) => (left ? undefined : setFound(difference)),
      () => undefined,
    );
    return () => {
      left = true;
    };
  }, [session, own, other]);
  if (!found) return <output className="muted">{text('drawer.branches.looking')}</output>;
  const { sides } = found;
  const time = Math.min(...sides.map(({ event }) => event?.time ?? Infinity));
  const metrics = metricsOf(sides);
  return (
    <section className="branchdifference" aria-label={text('drawer.branches.difference')}>
      <p>
        {Number.isFinite(time)
          ? text('drawer.branches.until', { time: formatInstant(time) })
          : text('drawer.branches.alike')}
      </p>
      <dl>
        {sides.map(({ chunk, event }, at) => {
          const line = event && describe(event, sceneOf(session, chunk, null)).sentence;
          return (
            <div key={chunk.branch}>
              <dt>{names[at]}</dt>
              <dd>{line ? <Text id={line.key} args={line.args} /> : text('caption.next.nothing')}</dd>
            </div>
          );
        })}
      </dl>
      {metrics.length === 0 ? null : (
        <table className="tbl">
          <thead>
            <tr>
              <th scope="col">{text('drawer.branches.by', { time: formatInstant(sides[0].measures?.time ?? 0) })}</th>
              {names.map((name, at) => (
                <th key={sides[at]!.chunk.branch} scope="col" className="n">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {metrics.map(({ name, values }) => (
              <tr key={name}>
                <th scope="row">{translateOr(`metric.${name}`, name)}</th>
                {values.map((value, at) => (
                  <td key={sides[at]!.chunk.branch} className="n">
                    {value === null ? '–' : formatNumber(value, 3)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {pair ? null : (
        <button type="button" className="btn ghost small" onClick={() => void compareBranch(other)}>
          {text('drawer.branches.beside')}
        </button>
      )}
    </section>
  );
}

async function differenceOf(session: Session, own: BranchId, other: BranchId): Promise<Found> {
  const { simulator, player, store, chunkLength } = session;
  const {
    info: { run },
    branches,
  } = store.getState();
  const fork = whereBranchesDiverge(branches, own, other).event;
  const first = Math.floor(fork / chunkLength) * chunkLength;
  const sides: Side[] = [];
  const { time } = player.playhead;
  for (const branch of [own, other]) {
    const chunk = await simulator.chunk({ run, branch, first, length: chunkLength, watch: null }, 'window');
    if (!chunk) throw new Error('The work was called off');
    const event = branch === own ? player.playhead.event : await simulator.locate(run, branch, time);
    sides.push({
      chunk,
      event: chunk.events.find((each) => each.event === fork) ?? null,
      measures: await simulator.measure(run, branch, event),
    });
  }
  return { sides: [sides[0]!, sides[1]!] };
}

type Compared = { readonly name: string; readonly values: readonly (number | null)[] };

/** The numbers in which they differ. */
function metricsOf(sides: Found['sides']): readonly Compared[] {
  return Object.keys(sides[0].measures?.metrics ?? {})
    .map((name): Compared => ({ name, values: sides.map(({ measures }) => measures?.metrics[name] ?? null) }))
    .filter(({ values: [a, b] }) => a !== b);
}
