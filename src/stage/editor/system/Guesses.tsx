import { useState, type ReactNode } from 'react';
import type { Box } from '../../../../workers/analysis/diagram/boxes.ts';
import type { Card } from '../../../../workers/analysis/diagram/layout.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { useText } from '../../../base/i18n/text.ts';
import { canTurn, turned, withKind } from './corrections.ts';
import { kindOf } from './document.ts';
import { arrowKey, onKeys, type Sheet } from './gestures.tsx';
import { kindName } from './names.ts';
import { PartIcon } from './PartIcon.tsx';

const TURN_ICON = 'M3 5.5h10l-2.5-2.5M13 10.5H3l2.5 2.5';

type Props = { readonly sheet: Sheet; readonly form: ShortForm; readonly bounds: Box };

/** Over a system that was read from a drawing: each card's guessed role, and a button that turns each arrow. */
export function Guesses(props: Props): ReactNode {
  const text = useText();
  const { sheet, form } = props;
  const turnable = sheet.routes.filter((route) => canTurn(form.document, route, form.kinds));
  return (
    <>
      {sheet.cards.map((card) => (card.part === '' ? null : <RoleGuess key={card.id} {...props} card={card} />))}
      {turnable.map((route) => {
        const { x, y } = route.label;
        const name = text('system.guess.turn', { from: route.from, to: route.to });
        return (
          <button
            // The button keeps the focus when its arrow is turned, unless another leads back.
            key={
              turnable.some(({ from, to }) => from === route.to && to === route.from)
                ? arrowKey(route)
                : [route.start.id, route.end.id].sort().join()
            }
            type="button"
            className="turnarrow"
            style={{ left: x, top: y }}
            aria-label={name}
            title={name}
            onClick={() => sheet.editing.change((before, known) => turned(before, route, known))}
          >
            <PartIcon icon={TURN_ICON} />
          </button>
        );
      })}
    </>
  );
}

/** The roles show under the pointer, or after a press. They open towards the middle, where the stage has room. */
function RoleGuess({ sheet: { editing }, form, bounds, card }: Props & { readonly card: Card }): ReactNode {
  const text = useText();
  const [isOpen, setOpen] = useState(false);
  const { part: name, x, y, width } = card;
  const guessed = kindOf(form.document, name, form.kinds)?.name ?? '';
  const others = form.kinds.filter((kind) => kind.name !== guessed && !kind.arrows['connects']);
  const close = (group: Element | null): void => {
    group?.querySelector('button')?.focus();
    setOpen(false);
  };
  return (
    <div
      role="presentation"
      className="roleguess"
      style={{ left: x + width / 2, top: y }}
      data-opens={y > bounds.y + bounds.height / 2 ? 'up' : 'down'}
      data-side={x + width / 2 > bounds.x + bounds.width / 2 ? 'left' : 'right'}
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && setOpen(true)}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && setOpen(false)}
      onBlur={({ currentTarget, relatedTarget }) =>
        relatedTarget && !currentTarget.contains(relatedTarget) && setOpen(false)
      }
    >
      <button
        type="button"
        aria-expanded={isOpen}
        aria-label={text('system.guess.of', { name, kind: kindName(guessed) })}
        onClick={({ currentTarget }) =>
          setOpen(!isOpen || (matchMedia('(hover)').matches && currentTarget.matches(':hover')))
        }
      >
        {text('system.guess', { kind: kindName(guessed) })}
      </button>
      {isOpen ? (
        <div className="roles">
          {others.map((kind) => (
            <button
              key={kind.name}
              type="button"
              aria-label={text('system.guess.choose', { name, kind: kindName(kind.name) })}
              onKeyDown={(event) => onKeys({ Escape: () => close(event.currentTarget.closest('.roleguess')) })(event)}
              onClick={({ currentTarget }) => {
                close(currentTarget.closest('.roleguess'));
                editing.change((before, known) => withKind(before, name, kind, known));
              }}
            >
              <PartIcon icon={kind.icon} />
              {kindName(kind.name)}
            </button>
          ))}
        </div>
      ) : null}
    </div>
  );
}
