import { use, useEffect, useState, type ReactNode } from 'react';
import type { BranchId, EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { describe } from '../caption/describe.ts';
import { sceneOf } from '../caption/scene.ts';
import { formatInstant } from '../../base/i18n/format.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useText } from '../../base/i18n/text.ts';
import { whereBranchesDiverge } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { SeedComparison, type BranchPairProps } from './SeedComparison.tsx';

/** A branch at the first event that differs. */
type Side = { readonly chunk: EventChunk; readonly event: TapeEvent | null };

/** Describes where two branches diverge, and how their figures differ. */
export function BranchDifference({ session, branches: [own, other], names }: BranchPairProps): ReactNode {
  const text = useText();
  const { pair, compareBranch } = use(CompareContext);
  const [sides, setSides] = useState<readonly Side[] | null>(null);
  useEffect(() => {
    let left = false;
    // A crash of the worker is reported elsewhere.
    void differenceOf(session, own, other).then(
      (difference) => (left ? undefined : setSides(difference)),
      () => undefined,
    );
    return () => {
      left = true;
    };
  }, [session, own, other]);
  if (!sides) return <output className="muted">{text('drawer.branches.looking')}</output>;
  const time = Math.min(...sides.map(({ event }) => event?.time ?? Infinity));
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
      <SeedComparison session={session} branches={[other, own]} names={[names[1], names[0]]} />
      {pair ? null : (
        <button type="button" className="btn ghost small" onClick={() => void compareBranch(other)}>
          {text('drawer.branches.beside')}
        </button>
      )}
    </section>
  );
}

async function differenceOf(session: Session, own: BranchId, other: BranchId): Promise<Side[]> {
  const fork = whereBranchesDiverge(session.store.getState().branches, own, other).event;
  const sides: Side[] = [];
  for (const branch of [own, other]) {
    const chunk = await session.readChunk(branch, Math.floor(fork / session.chunkLength));
    if (!chunk) throw new Error('The work was called off');
    sides.push({ chunk, event: chunk.events.find((each) => each.event === fork) ?? null });
  }
  return sides;
}
