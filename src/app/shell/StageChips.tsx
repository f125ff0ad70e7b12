import { type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import { countsAsRested, invariantText, isOffAt, violationText } from '../../run/checks/violations.ts';
import { longNames } from '../../run/state/session-names.ts';
import { hasText, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { useIsSheet } from '../../stage/useIsSheet.ts';
import { powerless } from '../../stage/scene/islands.ts';
import type { VersionSpread } from '../../stage/scene/version-spread.ts';
import { routingBadge } from '../../panels/consequence/routes.ts';
import { PseudocodeOpener } from '../../panels/pseudocode/PseudocodeOpener.tsx';
import type { TextKey } from '../../base/i18n/keys.ts';

// Loaded only for a run that is measured during playback.
const Warnings = lazyComponent(() => import('../../panels/charts/Warnings.tsx'), 'Warnings');

// Loaded only after a loss.
const Losses = lazyComponent(() => import('../../panels/why/Losses.tsx'), 'Losses');

// Loaded only for a capture.
const RecordedChips = lazyComponent(() => import('../../dialogs/open/RecordedChips.tsx'), 'RecordedChips');

// Loaded only when messages are held.
const Breakpoints = lazyComponent(() => import('../../panels/packets/Breakpoints.tsx'), 'Breakpoints');

// Loaded only when a leader is cut off.
const Powerless = lazyComponent(() => import('./Powerless.tsx'), 'Powerless');

// Loaded only while the user draws a network.
const RunsButton = lazyComponent(() => import('../../stage/editor/RunsButton.tsx'), 'RunsButton');

/** The maximum number of violated checks shown. More would cover the network, and the first are the cause. */
const BROKEN_NAMED = { desk: 2, phone: 1 };

type Props = { readonly session: Session; readonly agreement: () => ReturnType<VersionSpread['agreement']> };

/** The chips for the run's protocols and state. The first chip keeps its focus while another branch is computed. */
export function StageChips(props: Props): ReactNode {
  const sheet = useIsSheet(props.session);
  return (
    <div className="chips">
      {sheet ? <RunsButton session={props.session} /> : null}
      <Checks {...props} />
      <PseudocodeOpener session={props.session} />
    </div>
  );
}

/** The checks' status: violations, and under "Details" the checks that pass. Each chip opens its page in the drawer. */
function Checks({ session, agreement }: Props): ReactNode {
  const text = useText();
  const index = useStore(session.store, (state) => state.index);
  const measured = useStore(session.store, (state) => state.info.charts);
  const fixed = useStore(session.store, (state) => state.info.fixed);
  const frame = useFrame(session);
  const followed = useStore(session.store, (state) => state.followed);
  const named = BROKEN_NAMED[useMedia(PHONE) ? 'phone' : 'desk'];
  if (!index || !frame) return null;
  const misrouted = followed?.rerouting && routingBadge(followed.rerouting, followed.action, frame.playhead.event);
  const failedIn = (failures: readonly Violation[] = []): readonly string[] => [
    ...new Set(failures.filter(({ event }) => event <= frame.playhead.event).map(({ invariant }) => invariant)),
  ];
  const [broken, losing] = [failedIn(index.violations), failedIn(index.losses)];
  const lost = losing.length > 0;
  const agreed = agreement();
  const weak = powerless(frame.nodes, frame.links);
  const rested = countsAsRested(index.marks, frame.playhead.event);
  const unbroken = index.invariants.filter(
    ({ name, isSometimes, atRest }) => !isSometimes && (rested || !atRest) && ![...broken, ...losing].includes(name),
  );
  const checked = unbroken.filter(({ lapsedAt = Infinity }) => lapsedAt > frame.playhead.event);
  const lapsed = unbroken.length - checked.length;
  const judged = checked.filter((check) => !isOffAt(check, frame.playhead.event));
  const open = judged.filter(({ since }) => since === null || (since ?? 0) > frame.playhead.time);
  const isSound = judged.length > open.length && broken.length === 0 && !lost;
  const openChecks = (): void => session.store.setState({ drawer: 'checks' });
  return (
    <>
      {fixed ? <RecordedChips session={session} /> : null}
      {index.marks.some((mark) => mark.do?.kind === 'set-breakpoint') ? <Breakpoints session={session} /> : null}
      {broken.slice(0, named).map((invariant, at) => (
        <button key={invariant} type="button" className="chip bad" onClick={openChecks}>
          <Icon name="close" size={13} />
          <span>{violationText(invariant, text)}</span>
          {at === named - 1 && broken.length > named ? (
            <em>{text('stage.chip.more', { count: broken.length - named })}</em>
          ) : null}
        </button>
      ))}
      {lost ? <Losses session={session} /> : null}
      {measured ? <Warnings session={session} /> : null}
      {isSound ? (
        <button
          type="button"
          className={`chip ok indetails ${weak.length > 0 || misrouted ? 'only-desk' : ''}`}
          onClick={openChecks}
        >
          <Icon name="check" size={13} />
          <span>{text('stage.chip.hold')}</span>
          {lapsed > 0 ? <em>{text('stage.chip.lapsed', { count: lapsed })}</em> : null}
        </button>
      ) : null}
      <Undecided names={open.map(({ name }) => name)} open={openChecks} />
      {weak.slice(0, 1).map((leader) => (
        <Powerless key={leader} session={session} frame={frame} leader={leader} />
      ))}
      {misrouted ? (
        <span className="chip warn">
          <Icon name="warning" size={13} />
          <span>{text(misrouted.key, misrouted.args, longNames(session))}</span>
        </span>
      ) : null}
      {agreed?.agree && !misrouted ? (
        <span className="chip indetails only-desk">{text(agreeKey(frame), agreed)}</span>
      ) : null}
    </>
  );
}

/** Checks that have no verdict yet get no tick. A single one is named, since a run may end without meeting it. */
function Undecided({ names, open }: { readonly names: readonly string[]; readonly open: () => void }): ReactNode {
  const text = useText();
  const count = names.length;
  return count === 0 ? null : (
    <button type="button" className="chip indetails" onClick={open}>
      <Icon name="clock" size={13} />
      <span>
        {count === 1
          ? text('stage.chip.open.named', { name: invariantText(names[0]!, text) })
          : text('stage.chip.open', { count })}
      </span>
    </button>
  );
}

/** A protocol may have its own text for how many nodes are up to date. */
function agreeKey({ nodes: [first] }: Frame): TextKey {
  return first?.processes.map(({ process }) => `${process}.agree`).find(hasText) ?? 'stage.chip.agree';
}
