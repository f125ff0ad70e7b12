import { enclose, isNear, type Point } from '../../../workers/analysis/diagram/boxes.ts';
import { extendsSelection, type Board } from './board.ts';
import { isFinger, placeOf, type Gesture } from './press.ts';
import './selection.css';

type Options = {
  readonly root: HTMLElement;
  /** The centre of each item, in px of the root. */
  readonly centres: () => readonly (readonly [id: string, centre: Point])[];
  readonly click: (at: Point) => void;
};

/** A drag on the background selects the items in its box. A finger pans instead. */
export function dragSelectionBox(board: Board, press: PointerEvent, { root, centres, click }: Options): Gesture {
  if (isFinger(press)) return { pans: true, move() {}, end: (at, moved) => moved || click(at), cancel() {} };
  const from = placeOf(root, press);
  const element = Object.assign(document.createElement('div'), { className: 'selectionbox' });
  return {
    move(to) {
      const { x, y, width, height } = enclose([from, to]);
      Object.assign(element.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
      if (!element.isConnected) root.append(element);
    },
    // Selecting waits for the release, since the inspector that it opens may move the picture.
    end(to, moved) {
      element.remove();
      if (!moved) return click(to);
      const inside = centres().filter(([, centre]) => isNear(enclose([from, to]), enclose([centre]), 0));
      board.select([...new Set([...(extendsSelection(press) ? board.selected() : []), ...inside.map(([id]) => id)])]);
    },
    cancel: () => element.remove(),
  };
}
