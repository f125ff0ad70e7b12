/** An autoscaler that was typed as a part is the `count` of the service that it names. */
import type { Hints } from './hints.ts';
import { identityOf, namesIn, statedIn, type TypedPart } from './typed-parts.ts';
import { isWordFor } from './words.ts';

export function mergeAutoscalers(hints: Hints, typed: readonly TypedPart[]): readonly TypedPart[] {
  const scalers = typed.filter(({ name, entries }) => isWordFor('autoscaler', statedIn(entries, 'is') || name));
  for (const { path } of scalers) hints.say(path, 'hint.autoscaler');
  return typed
    .filter((part) => !scalers.includes(part))
    .map((part) => {
      const counts = scalers.flatMap(({ entries, path }) => {
        const target = entries.find(({ value }) => namesIn(value).includes(part.name));
        const settings = entries.filter((entry) => entry !== target && !identityOf(entry));
        return target
          ? { key: 'count', value: Object.fromEntries(settings.map(({ key, value }) => [key, value])), path }
          : [];
      });
      return counts.length === 0 ? part : { rewrite: 'hint.rewrite', ...part, entries: [...part.entries, ...counts] };
    });
}
