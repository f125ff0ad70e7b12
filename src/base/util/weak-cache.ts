/** Several times as many as one picture has packets. */
const KEPT_MAX = 2048;

/**
 * Keeps what was made of an object that never changes, for objects that come by the thousand. The table of a WeakMap
 * does not shrink when its keys go, so it is begun anew now and then.
 */
export function weakCache<Value extends object>(): (key: object, make: () => Value) => Value {
  let kept = new WeakMap<object, Value>();
  let count = 0;
  return (key, make) => {
    const before = kept.get(key);
    if (before) return before;
    if (++count % KEPT_MAX === 0) kept = new WeakMap();
    const made = make();
    kept.set(key, made);
    return made;
  };
}
