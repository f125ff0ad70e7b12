import { boxBetween, type Box } from '../layout/geometry.ts';
import { pointIn } from '../../base/ui/scale.ts';

const CONTROLS =
  '.tools, .mapkey, .searchkey, .searchstrip, .viewswitch, .chips > :not(dialog), .stagestate > :not(.chips)';

/** Reports the areas of a drawing that the controls in and beside `parent` cover, until the returned function is called. */
export function watchControls(
  parent: Element,
  drawing: Element,
  measured: (boxes: readonly Box[]) => void,
): () => void {
  const stage = parent.parentElement!;
  const controls = (): Element[] => [...stage.querySelectorAll(CONTROLS)];
  const sizes = new ResizeObserver(() => {
    const boxOf = (control: Element): Box => {
      const { x, y, right, bottom } = control.getBoundingClientRect();
      const [from, to] = [pointIn(drawing, x, y), pointIn(drawing, right, bottom)];
      return boxBetween(from.x, from.y, to.x, to.y);
    };
    measured(
      controls()
        .map(boxOf)
        .filter(({ halfWidth }) => halfWidth > 0),
    );
  });
  const observeAll = (): void => {
    sizes.disconnect();
    for (const element of [drawing, ...parent.children, ...controls()]) sizes.observe(element);
  };
  // Chips come and go as a run plays.
  const children = new MutationObserver(observeAll);
  children.observe(parent, { childList: true, subtree: true });
  children.observe(stage, { childList: true });
  observeAll();
  return () => {
    children.disconnect();
    sizes.disconnect();
  };
}
