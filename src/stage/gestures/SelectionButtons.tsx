import type { ReactNode } from 'react';
import { Icon } from '../../base/ui/icons.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Board } from './board.ts';
import { listEdits, listFaults } from './commands.ts';
import './selection.css';

/** The inspector's buttons for several selected items. */
export function SelectionButtons({ board }: { readonly board: Board }): ReactNode {
  useFrame(board.session);
  const commands = [...listFaults(board, board.selected()), ...listEdits(board, board.selected())];
  return (
    <div className="selectionbuttons">
      {commands
        .filter(({ isIntervention }) => isIntervention)
        .map(({ id, icon, name, onSelect }) => (
          <button key={id} type="button" className="act-b" onClick={onSelect}>
            <Icon name={icon} size={14} />
            {name}
          </button>
        ))}
    </div>
  );
}
