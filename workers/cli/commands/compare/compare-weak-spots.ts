import { isBroken } from '../../../analysis/weak-spots/report/ranking.ts';
import { changeKinds, listChanges, type Change } from '../../../analysis/weak-spots/report/changes.ts';
import { Sentences } from '../../../analysis/weak-spots/report/sentences.ts';
import type { Spot } from '../../../core/contract/weak-spots.ts';
import { interruptedStatus } from '../../system/interrupt.ts';
import { readLayout } from '../../system/layout.ts';
import { jsonText, type Terminal } from '../../system/terminal.ts';
import type { prepared } from '../shared/prepare.ts';
import type { WeakSpotsResult } from '../weak-spots/weak-spots-result.ts';
import {
  findWeakSpots,
  planSearch,
  weakSpotsStatus,
  withMethod,
  type Search,
  type WeakSpotsOptions,
} from '../weak-spots/weak-spots.ts';
import { methodOf } from '../../../analysis/weak-spots/report/rows.ts';
import type { Context } from '../shared/context.ts';

/** `terminal` adds the design's name to each warning. */
export type Design = ReturnType<typeof prepared> & { readonly name: string; readonly terminal: Terminal };
type Side = { readonly name: string; readonly result: WeakSpotsResult; readonly sentences: Sentences };

async function search({ name }: Design, own: Search, other: Search, hasFurtherSeeds?: boolean): Promise<Side> {
  const otherWork = other.plans[0]!.terms.work;
  const plans = own.plans.map((each) => ({ ...each, terms: { ...each.terms, otherWork } }));
  const result = await findWeakSpots({ ...own, plans }, hasFurtherSeeds);
  return { name, result, sentences: new Sentences(result.baseline, 'en') };
}

function countChanges(changes: readonly Change[]): string {
  const counts = changeKinds.map((kind) => [changes.filter(({ change }) => change === kind).length, kind] as const);
  return counts.flatMap(([count, kind]) => (count > 0 ? `${count} ${kind}` : [])).join(', ') || 'nothing to compare';
}

function describeSide({ name, result, sentences }: Side): string {
  const checked = [result.baseline, ...result.spots.filter(({ accepted }) => !accepted)];
  const missed = [...new Set(checked.flatMap((each) => each.missed))].join(', ');
  return `${name}${isBroken(result) ? ' fails its check' : ''}${missed && ` (${missed})`}: ${sentences.verdict(result.spots)}`;
}

/** The design that is checked chooses the usual length. A slow reaction in either lengthens a failure in both. */
async function searchBoth([first, second]: readonly [Design, Design], options: WeakSpotsOptions, context: Context) {
  const plan = async (design: Design) => planSearch(design, options, { ...context, terminal: design.terminal });
  const own = [await plan(second), await plan(first)] as const;
  const firstPlans = own.map(({ plans }) => plans[0]!);
  const method = methodOf(own[0].method, firstPlans);
  const ofSecond = await withMethod(own[0], method);
  const ofFirst = await withMethod(own[1], method);
  const b = await search(second, ofSecond, ofFirst);
  // With further seeds for only one design, a miss that both have would seem new or fixed.
  const hasFurtherSeeds = b.result.spots.some(({ shares }) => shares?.some(({ seeds }) => seeds > 1));
  return [b.result.interrupted ? b : await search(first, ofFirst, ofSecond, hasFurtherSeeds), b] as const;
}

/** Sets the weak spots of two designs side by side. @returns the status of `weak-spots` for the second */
export async function compareWeakSpots(
  designs: readonly [Design, Design],
  options: WeakSpotsOptions,
  context: Context,
): Promise<number> {
  const layout = readLayout(options);
  const [a, b] = await searchBoth(designs, options, context);
  if (a.result.interrupted || b.result.interrupted) return interruptedStatus(context.signal());
  const changes = listChanges(a.result, b.result);
  const answer = `Weak spots of ${b.name}: ${countChanges(changes)}.`;
  const cell = ({ sentences }: Side, spot: Spot | null) =>
    spot ? sentences.effect({ ...spot, missed: [] }) : 'not tried';
  const rows = changes.map((each) => [
    each.change,
    b.sentences.failure((each.b ?? each.a)!),
    cell(a, each.a),
    cell(b, each.b),
  ]);
  const text = [
    [answer, describeSide(a), describeSide(b)].map(layout.line).join(''),
    rows.length > 0 && layout.sentenceTable(['change', 'failure', a.name, b.name], rows),
    b.sentences.notes(b.result.spots).map(layout.line).join(''),
  ];
  const document = { answer, changes, a: a.result, b: b.result };
  await context.terminal.write(options.json ? jsonText(document) : text.filter(Boolean).join('\n'));
  return weakSpotsStatus(b.result, options, context);
}
