import { canonicalText } from '../../../core/util/canonical.ts';
import { isAny, shownValue } from './answers.ts';
import type { Finding, Judged, Workload } from './workload.ts';

export const uniqueIds: Workload<null> = {
  answers: { generate: { id: isAny } },
  start: () => null,
  next: (state) => ({ state, request: { type: 'generate' } }),
  check(history) {
    const given = new Map<string, Judged>();
    const findings: Finding[] = [];
    for (const operation of history.filter(({ outcome }) => outcome === 'ok')) {
      const id = operation.answer!['id'];
      const first = given.get(canonicalText(id));
      if (!first) given.set(canonicalText(id), operation);
      else {
        const args = { id: shownValue(id), first: first.node, node: operation.node };
        findings.push({ key: 'maelstrom.finding.id-twice', args, operations: [first, operation], valid: false });
      }
    }
    return { findings };
  },
};
