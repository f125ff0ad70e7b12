/** How a program ends. */
import { host } from './host.ts';

/** No `catch` of the program sees this: the host interrupts the loop. */
export function end(kind: 'exit' | 'missing' | 'exception', what: string, stack = new Error().stack): never {
  host.fail(`${kind}\0${what}\0${stack}`);
  for (;;);
}

/** Stands for a function or class of Node that the sandbox lacks. A program may import it, but not use it. */
export function missing(name: string): () => never {
  return partial(name, function () {
    return end('missing', name);
  });
}

/** Names by which programs ask what kind of thing they have. */
const PROBES = new Set(['then', 'toJSON', '__esModule']);

/** A module of which the sandbox has only some members. */
export function partial<Members extends object>(name: string, members: Members): Members {
  return new Proxy(members, {
    get: (target, key) =>
      key in target || typeof key === 'symbol' || PROBES.has(key)
        ? Reflect.get(target, key)
        : missing(`${name}.${key}`),
  });
}
