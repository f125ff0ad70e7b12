import { use, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Offer } from '../../../workers/service/contract.ts';
import type { Runs } from '../../../workers/core/model/scenario.ts';
import type { NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { OpenMenuContext } from '../../base/ui/open-menu.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { option } from '../../base/ui/option.tsx';
import type { Session } from '../../run/state/types.ts';
import { PopoverButton } from './PopoverButton.tsx';
import './draw.css';
import { useOffers } from './useOffers.tsx';
import { chooseRuns } from '../../run/actions/choose-runs.ts';

/** Shows and selects the algorithm that runs on the drawn network. */
export function RunsButton({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { scenario } = useStore(session.store, (state) => state.info);
  const offers = useOffers(session);
  const { runs } = scenario;
  const { nodes } = scenario.topology;
  const now = offers.find(({ what }) => what === runs?.what) ?? (runs ? offers[0] : undefined);
  const first = nodes.find(({ id }) => id === runs?.first) ?? nodes[0];
  const whole = !runs?.roles && (now?.roles[language].includes('{first}') ?? false);
  return (
    <PopoverButton
      className="runsbutton"
      name={text('draw.runs.choose')}
      renderPopover={(close) => <Choices session={session} offers={offers} now={now} close={close} />}
    >
      <span className="only-desk">{text('draw.runs')}</span>
      <b>{now ? now.title[language] : text('draw.runs.own')}</b>
      {now && whole && first ? (
        <span className="roles">
          {now.roles[language].startsWith('{') ? '· ' : ''}
          <Roles offer={now} nodes={nodes} first={first} />
        </span>
      ) : null}
      <Icon name="down" size={14} />
    </PopoverButton>
  );
}

type ChoicesProps = {
  readonly session: Session;
  readonly offers: readonly Offer[];
  readonly now: Offer | undefined;
  readonly close: () => void;
};

function Choices({ session, offers, now, close }: ChoicesProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { pair, compare } = use(CompareContext);
  const { scenario } = useStore(session.store, (state) => state.info);
  const open = use(OpenMenuContext);
  const frame = session.player.frame();
  const nodes = frame ? frame.nodes.map(({ spec }) => spec) : scenario.topology.nodes;
  const first = nodes.find(({ id }) => id === scenario.runs?.first) ?? nodes[0];
  const runsOf = ({ what }: Offer, node = scenario.runs?.first): Runs => ({
    what,
    traffic: true,
    ...(scenario.runs?.sender && { sender: scenario.runs.sender }),
    ...(node !== undefined && { first: node }),
  });
  const choose = (offer: Offer, node?: NodeId): void =>
    void chooseRuns(session, runsOf(offer, node), offer.convergedBy ?? 0);
  // An offer's text already states the default roles, which follow from the order of the nodes.
  const hasChosen = (offer: Offer): boolean => offer === now && scenario.runs?.roles !== undefined;
  const offersFirstRole = (offer: Offer): boolean =>
    offer === now && !hasChosen(offer) && offer.roles[language].includes('{first}');
  const describeRoles = (offer: Offer): ReactNode => {
    if (nodes.length < offer.least) return text('draw.runs.least', { count: offer.least });
    return first && <Roles offer={offer} nodes={nodes} first={first} />;
  };
  const closing = (callback: () => void) => (): void => {
    close();
    callback();
  };
  return (
    <ul className="choices">
      {offers.map((offer, at) => (
        <li
          key={offer.what}
          className={`${offer === now ? 'now' : ''} ${offers[at - 1]?.family === offer.family ? '' : 'family'}`}
        >
          <button type="button" aria-pressed={offer === now} onClick={closing(() => hasChosen(offer) || choose(offer))}>
            {offer === now ? <Icon name="check" size={14} /> : null}
            <b>{offer.title[language]}</b>
            {hasChosen(offer) || (first && offersFirstRole(offer)) ? null : <span>{describeRoles(offer)}</span>}
          </button>
          {first && offersFirstRole(offer) ? (
            <span className="roles">
              <Roles offer={offer} nodes={nodes} first={first} choose={(node) => choose(offer, node)} />
            </span>
          ) : null}
          {pair || offer === now || !now ? null : (
            <button
              type="button"
              className="beside"
              title={text('draw.runs.beside', { title: offer.title[language] })}
              aria-label={text('draw.runs.beside', { title: offer.title[language] })}
              onClick={closing(() => void compare({}, runsOf(offer)))}
            >
              <Icon name="beside" size={16} />
            </button>
          )}
        </li>
      ))}
      {now && scenario.parameters.length > 0 ? (
        <li className="family">
          <button type="button" onClick={closing(() => open('settings'))}>
            <Icon name="pen" size={14} />
            {text('draw.runs.settings', { title: now.title[language] })}
          </button>
        </li>
      ) : null}
    </ul>
  );
}

type RolesProps = {
  readonly offer: Offer;
  readonly nodes: readonly NodeSpec[];
  readonly first: NodeSpec;
  /** Present if the user may give the first role to another node. */
  readonly choose?: (node: NodeId) => void;
};

/** The nodes' roles, with names in bold. The user can choose the node of the first role. */
function Roles({ offer, nodes, first, choose }: RolesProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const others = nodes.filter((node) => node !== first);
  return offer.roles[language].split(/(\{\w+\})/).map((piece) => {
    switch (piece) {
      case '{first}':
        return choose ? (
          <select
            key={piece}
            aria-label={text('draw.runs.first')}
            value={first.id}
            onChange={(event) => choose(event.target.value)}
          >
            {nodes.map(({ id, label }) => option(id, label))}
          </select>
        ) : (
          <b key={piece}>{first.label}</b>
        );
      case '{second}':
        return others[0]?.label ?? '–';
      case '{count}':
        return String(nodes.length);
      case '{others}':
        return String(others.length);
      default:
        return piece;
    }
  });
}
