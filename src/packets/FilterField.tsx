import { useId, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { PacketList, Problem } from '../../workers/contract.ts';
import { formatCount } from '../i18n/format.ts';
import { sessionNames } from '../i18n/session-names.ts';
import { useText } from '../i18n/text.ts';
import type { Session } from '../simulation/types.ts';

/** Completions that are offered at once. */
const OFFERS = 6;

type Props = { readonly session: Session; readonly list: PacketList | null; readonly problem: Problem | null; readonly typed: string };
type Offer = { readonly text: string; readonly name: string };

/** What could stand in the place of the word that is being typed: names of fields, and behind a comparison of addresses those of the nodes. */
function offersFor(typed: string, list: PacketList | null, nameOf: (node: string) => string): readonly Offer[] {
  const word = /[\w.-]+$/.exec(typed)?.[0] ?? '';
  if (!list) return [];
  if (/ip\.\w+\s*(==|!=)\s*[\d.]*$/.test(typed)) return list.addresses.filter(({ ip }) => ip.startsWith(word) && ip !== word).map(({ ip, node }) => ({ text: ip, name: nameOf(node) }));
  return word === '' || /[=<>]\s*[\w.-]*$/.test(typed) ? [] : list.names.filter((name) => name.startsWith(word) && name !== word).map((name) => ({ text: name, name: '' }));
}

/** A display filter. Tab or a click takes the completion. */
export function FilterField({ session, list, problem, typed }: Props): ReactNode {
  const text = useText();
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const names = sessionNames(session);
  const offers = isOpen ? offersFor(typed, list, (node) => names.node(node)).slice(0, OFFERS) : [];
  const set = (next: string): void => {
    session.store.setState(({ filter }) => ({ filter: next === '' ? null : { text: next, packets: filter?.packets ?? null } }));
  };
  const take = (offer: Offer): void => set(typed.replace(/[\w.-]*$/, offer.text));
  const press = (event: KeyboardEvent): void => {
    event.stopPropagation();
    if (event.key === 'Escape') setOpen(false);
    if (event.key !== 'Tab' || event.shiftKey || !offers[0]) return;
    event.preventDefault();
    take(offers[0]);
  };
  return (
    <div className="filterfield">
      <input
        className="field mono"
        type="text"
        aria-label={text('packets.filter')}
        aria-describedby={id}
        aria-invalid={problem !== null}
        autoComplete="off"
        spellCheck={false}
        placeholder={list?.names.find((name) => name.endsWith('.term')) ? 'raft.term > 1 && ip.dst == 10.0.0.4 && !frame.lost' : 'ip.dst == 10.0.0.2'}
        value={typed}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onChange={(event) => {
          setOpen(true);
          set(event.target.value);
        }}
        onKeyDown={press}
      />
      <output>{list && text('packets.count', { matching: formatCount(list.events.length), all: formatCount(list.all) })}</output>
      <ul id={id} hidden={offers.length === 0}>
        {offers.map((offer, at) => (
          <li key={offer.text} className={at === 0 ? 'first' : ''}>
            {/* The field keeps the focus. */}
            <button type="button" tabIndex={-1} onMouseDown={(event) => event.preventDefault()} onClick={() => take(offer)}>
              <span className="mono">{offer.text}</span>
              <span>{offer.name}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
