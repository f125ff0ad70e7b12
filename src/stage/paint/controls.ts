import type { Box } from '../layout/geometry.ts';

const CONTROLS = '.tools, .viewswitch, .chips > :not(dialog), .stagestate > :not(.chips)';

/** Reports the areas of a drawing that the controls in and beside `parent` cover, until the returned function is called. */
export function watchControls(
  parent: Element,
  drawing: Element,
  measured: (boxes: readonly Box[]) => void,
): () => void {
  const stage = parent.parentElement!;
  const controls = (): Element[] => [...stage.querySelectorAll(CONTROLS)];
  const sizes = new ResizeObserver(() => {
    const { left, top } = drawing.getBoundingClientRect();
    const boxOf = (control: Element): Box => {
      const { x, y, width, height } = control.getBoundingClientRect();
      return { x: x - left + width / 2, y: y - top + height / 2, halfWidth: width / 2, halfHeight: height / 2 };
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
