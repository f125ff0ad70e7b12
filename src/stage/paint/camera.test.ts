import { expect, test, vi } from 'vitest';
import { project } from '../layout/transform.ts';
import { createCamera, type Camera } from './camera.ts';

const insets = { top: 50, right: 50, bottom: 50, left: 50 };
const first = { x: 10, y: 10 };
const last = { x: 110, y: 60 };
const listeners = { moving: vi.fn<() => void>(), moved: vi.fn<() => void>() };

function fittedCamera(): Camera {
  const camera = createCamera({ width: 500, height: 400 }, listeners);
  camera.fit([first, last], insets);
  return camera;
}

test('a fitted picture fills the room between the insets, and is centred in the other direction', () => {
  const { transform } = fittedCamera();
  expect(project(transform, first)).toEqual({ x: 50, y: 100 });
  expect(project(transform, last)).toEqual({ x: 450, y: 300 });
});

test('zooming and resizing keep the middle of the picture in the middle of the stage', () => {
  const camera = fittedCamera();
  camera.zoomBy(2);
  expect(camera.unproject({ x: 250, y: 200 })).toEqual({ x: 60, y: 35 });
  camera.resize(800, 600);
  expect(camera.unproject({ x: 400, y: 300 })).toEqual({ x: 60, y: 35 });
  expect([camera.transform.k, camera.fitted]).toEqual([8, false]);
});

test('zooming ends at a third and at sixty times the fitted scale', () => {
  const camera = fittedCamera();
  camera.zoomBy(1_000);
  expect(camera.transform.k).toBe(240);
  camera.zoomBy(1 / 1_000);
  expect(camera.transform.k).toBe(4 / 3);
});

test('a gesture has the picture placed anew once, at its end', () => {
  const camera = fittedCamera();
  listeners.moved.mockClear();
  camera.drag({ k: 4, x: 1, y: 0 });
  camera.drag({ k: 4, x: 2, y: 0 });
  expect(listeners.moved).not.toHaveBeenCalled();
  camera.release();
  camera.release();
  expect(listeners.moved).toHaveBeenCalledOnce();
});
