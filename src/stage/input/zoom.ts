import { select } from 'd3-selection';
import { zoom, ZoomTransform, type D3ZoomEvent } from 'd3-zoom';
import type { Camera } from '../paint/camera.ts';
import { scaleOf } from '../../base/ui/scale.ts';

/**
 * Pan and zoom by wheel, pinch and drag.
 * @param mayPan whether a press moves the picture; the wheel always does
 * @returns a function that removes the listeners
 */
export function mountZoom(root: HTMLElement, camera: Camera, mayPan: (event: Event) => boolean): () => void {
  let isCatchingUp = false;
  /** D3 measures in pixels of the window. */
  let scale = 1;
  const behaviour = zoom<HTMLElement, unknown>()
    .filter((event: Event) => {
      if (scale !== scaleOf(root)) catchUp();
      return event.type === 'wheel' || mayPan(event);
    })
    // The default extent reads the element's size at each event, which forces a layout. Panning has no bounds.
    .extent([
      [0, 0],
      [1, 1],
    ])
    .on('zoom', ({ transform: { k, x, y } }: D3ZoomEvent<HTMLElement, unknown>) => {
      if (!isCatchingUp) camera.drag({ k, x: x / scale, y: y / scale });
    })
    .on('end', () => camera.release());
  const target = select(root).call(behaviour).on('dblclick.zoom', null);
  // D3 keeps a transform of its own, from which each gesture starts.
  const catchUp = (): void => {
    const { k, x, y } = camera.transform;
    scale = scaleOf(root);
    isCatchingUp = true;
    behaviour.scaleExtent([...camera.scaleExtent]).transform(target, new ZoomTransform(k, x * scale, y * scale));
    isCatchingUp = false;
  };
  catchUp();
  const unsubscribe = camera.onJump(catchUp);
  return () => {
    unsubscribe();
    target.on('.zoom', null);
  };
}
