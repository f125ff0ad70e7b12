import { useState, type ReactNode } from 'react';
import type { Point } from '../../../../workers/analysis/diagram/boxes.ts';
import type { Card } from '../../../../workers/analysis/diagram/layout.ts';
import { hasLeadersAbove } from '../../../../workers/core/model/presentation/layers.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { translate, translateOr } from '../../../base/i18n/text.ts';
import { appearanceOf } from '../../../base/protocols/appearance.ts';
import { Menu } from '../../../base/ui/Menu.tsx';
import type { Frame, NodeAt, Session } from '../../../run/state/types.ts';
import { isOnStandby } from '../../gestures/board.ts';
import { classes } from '../../scene/classes.ts';
import type { Editing } from './editing.ts';
import { isMonitor, listNodes } from './faults.ts';
import { instanceMenu } from './menus.ts';

/** The room of a chip, and of each of its letters (px). */
const CHIP = { padding: 11, letter: 7 };
const CARD_PADDING = 14;

/** As few first letters as tell the regions apart; for names such as eu-west-1a, the last ones. */
function abbreviate(names: readonly string[]): ReadonlyMap<string, string> {
  const cuts = [2, -2, 3, -3].map((at) => names.map((name) => (at > 0 ? name.slice(0, at) : name.slice(at))));
  const short = cuts.find((each) => new Set(each).size === names.length) ?? names;
  return new Map(names.map((name, at) => [name, short[at]!]));
}

/** The role of a node that leads its part, such as a database's primary. The network draws it filled too. */
function findLeadingRole(session: Session, { up, processes }: NodeAt): string | undefined {
  const { scenario } = session.store.getState().info;
  const leader = processes.findLast(
    ({ process, view: { role = '' } }) =>
      appearanceOf(process)?.roles?.[role]?.look === 'solid' && !hasLeadersAbove(scenario, process, appearanceOf),
  );
  return up ? leader?.view.role : undefined;
}

type Props = { readonly editing: Editing; readonly form: ShortForm; readonly frame: Frame | null; readonly card: Card };

/** A chip for each instance, with its region or else its number. Where not all fit, the stopped ones come first. */
export function Chips({ editing, form, frame, card }: Props): ReactNode {
  const [menu, show] = useState<{ readonly node: NodeAt; readonly at: Point } | null>(null);
  const nodes = listNodes(editing.session, form, frame, card).filter(
    (node) => !isMonitor(form, node.spec.id) && !(node.up && isOnStandby(node)),
  );
  // The figures of weak spots take the chips' room.
  if (nodes.length < 2 || editing.store.getState().marks) return null;
  const letters = abbreviate([...new Set(form.instances.flatMap(({ region }) => region ?? []))]);
  const chips = nodes.map((node, at) => ({
    node,
    label: (card.region === null && letters.get(node.spec.region ?? '')) || `${at + 1}`,
    role: findLeadingRole(editing.session, node),
  }));
  const width = CHIP.padding + CHIP.letter * Math.max(...chips.map(({ label }) => label.length));
  const room = Math.max(2, Math.floor((card.width - CARD_PADDING) / width));
  const rank = ({ node, role }: (typeof chips)[number]): number => (!node.up || node.paused ? 0 : role ? 1 : 2);
  const kept = chips.length > room ? chips.toSorted((a, b) => rank(a) - rank(b)).slice(0, room - 1) : chips;
  return (
    <div className="instances">
      {chips
        .filter((chip) => kept.includes(chip))
        .toSorted((a, b) => (a.node.spec.region ?? '').localeCompare(b.node.spec.region ?? ''))
        .map(({ node, label, role }) => (
          <button
            key={node.spec.id}
            type="button"
            className={classes('instance', { down: !node.up, paused: node.paused === true, leads: role !== undefined })}
            data-instance={node.spec.id}
            aria-label={nameOf(node, role)}
            title={nameOf(node, role)}
            aria-haspopup="menu"
            onClick={({ currentTarget }) => {
              const { left, bottom } = currentTarget.getBoundingClientRect();
              show({ node, at: { x: left, y: bottom } });
            }}
          >
            {label}
          </button>
        ))}
      {kept.length < chips.length ? <span>+{chips.length - kept.length}</span> : null}
      {menu ? <Menu {...instanceMenu(editing, card.part, menu.node)} at={menu.at} close={() => show(null)} /> : null}
    </div>
  );
}

function nameOf({ spec: { id, region }, up, paused }: NodeAt, role: string | undefined): string {
  const state = up ? paused && translate('system.instance.paused') : translate('system.instance.down');
  const where = region && translate('system.region', { name: region });
  return [translate('system.instance', { id }), where, role && translateOr(`role.${role}`, role), state]
    .filter(Boolean)
    .join(', ');
}
