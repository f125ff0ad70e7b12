/** The shares that a scenario expects, such as `reliability >= 99.9%`, as measured during one failure. */
import type { Finding } from '../../core/contract/effect.ts';
import type { ExpectedShare } from '../../core/contract/weak-spots.ts';
import { parseExpectation } from '../../core/model/expectation.ts';
import { countNeeded, isShare } from '../expectations/sample.ts';
import { costOf, failedShareOf, firstOfEachGroup } from './report/shares.ts';

export function measureShares(expect: readonly string[], findings: readonly Finding[]): ExpectedShare[] {
  return expect.flatMap((text) => {
    const expectation = parseExpectation(text)!;
    const { group: name, figure } = expectation;
    const own = firstOfEachGroup(findings).filter(({ group }) =>
      name === null ? group.kind === 'headline' : group.name === name,
    );
    const needed = countNeeded(text);
    if (!isShare(expectation) || needed === 0 || own.length === 0) return [];
    const total = (of: 'judged' | 'onTime' | 'late') => own.reduce((sum, each) => sum + each.with[of], 0);
    const count = total('judged');
    // Work that is late without the failure too does not lower reliability. The cost has the rest.
    const good = total('onTime') + (figure === 'reliability' ? total('late') : 0);
    const cost = name === null ? failedShareOf(findings) : costOf(own[0]!);
    const value = Math.min(count === 0 ? 1 : good / count, 1 - cost);
    return { text, unit: own[0]!.group.unit, value, count, needed, seeds: 1 };
  });
}
