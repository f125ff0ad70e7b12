import { useId, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { PacketList, Problem } from '../../../workers/service/contract.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { addressesOf, completed, completionsOf, type Completion } from './completions.ts';
import { inWords } from './words.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The number of completions shown at once. */
const SHOWN = 6;

type Props = {
  readonly session: Session;
  readonly list: PacketList | null;
  readonly problem: Problem | null;
  readonly typed: string;
};

/** A filter that fits this run, to show how one is written. */
function exampleFor({ names, values }: PacketList, [first]: readonly Completion[]): string {
  const term = names.find((name) => /^\w+\.term$/.test(name));
  if (term !== undefined && first) return `${term} > 1 && ip.dst == ${first.text} && !frame.lost`;
  // The innermost protocol is listed last, and makes the best example.
  const kinds = values.at(-1);
  return [kinds && `${kinds.name} == "${kinds.values[0]}"`, first && `ip.addr == ${first.text}`]
    .filter(Boolean)
    .join(' && ');
}

/** A display filter. The arrow keys choose a completion; Tab, Enter or a click takes it. */
export function FilterField({ session, list, problem, typed }: Props): ReactNode {
  const text = useText();
  const id = useId();
  const [chosen, setChosen] = useState<number | null>(null);
  const names = sessionNames(session);
  const nameOf = (node: string): string => names.node(node);
  const offers = chosen !== null && list ? completionsOf(typed, list, nameOf) : [];
  const at = Math.min(chosen ?? 0, offers.length - 1);
  const first = Math.max(0, at + 1 - SHOWN);
  const set = (next: string): void => {
    setChosen(0);
    session.store.setState(({ filter }) => ({
      filter: next === '' ? null : { text: next, packets: filter?.packets ?? null },
    }));
  };
  const take = (offer: Completion): void => set(completed(typed, offer));
  const press = (event: KeyboardEvent<HTMLInputElement>): void => {
    event.stopPropagation();
    const offer = offers[at];
    if (event.key === 'Escape') return offer ? setChosen(null) : event.currentTarget.blur();
    if (!offer || event.shiftKey || !['Tab', 'Enter', 'ArrowDown', 'ArrowUp'].includes(event.key)) return;
    event.preventDefault();
    if (event.key.startsWith('Arrow')) {
      setChosen((at + (event.key === 'ArrowDown' ? 1 : offers.length - 1)) % offers.length);
    } else take(offer);
  };
  // Show no error while the text still has completions.
  const wrong = offers.length === 0 ? problem : null;
  const addresses = addressesOf(list?.addresses ?? [], nameOf);
  const words = chosen !== null && offers.length === 0 && !problem ? inWords(typed, addresses, text) : null;
  return (
    <div className="filterfield">
      <input
        className="field mono"
        type="text"
        aria-label={text('packets.filter')}
        aria-describedby={id}
        aria-invalid={wrong !== null}
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        placeholder={list ? exampleFor(list, addresses) : ''}
        value={typed}
        onFocus={() => setChosen(0)}
        onBlur={() => setChosen(null)}
        onChange={(event) => set(event.target.value)}
        onKeyDown={press}
      />
      <output>
        {list && text('packets.count', { matching: formatCount(list.events.length), all: formatCount(list.all) })}
      </output>
      {wrong ? (
        <p className="fieldproblem" role="alert">
          {text(runtimeKey(wrong.key), wrong.args)}
        </p>
      ) : null}
      {words === null ? null : <p className="muted">{words}</p>}
      <ul id={id} hidden={offers.length === 0}>
        {offers.slice(first, first + SHOWN).map((offer) => (
          <li key={offer.text} aria-current={offer === offers[at]}>
            {/* The field keeps the focus. */}
            <button
              type="button"
              tabIndex={-1}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => take(offer)}
            >
              <span className="mono">{offer.text}</span>
              <span>{offer.name}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
