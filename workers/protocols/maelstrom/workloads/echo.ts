import { shown } from '../../../core/util/shown.ts';
import { isAny } from './answers.ts';
import type { Finding, Judged, Workload } from './workload.ts';

function findingsOf(operation: Judged): readonly Finding[] {
  const { node, request, answer, outcome } = operation;
  const [sent, got] = [request['echo'], answer?.['echo']];
  if (outcome === 'ok' && got === sent) return [];
  const key = outcome === 'ok' ? 'maelstrom.finding.echo-differs' : 'maelstrom.finding.echo-missing';
  return [{ key, args: { node, sent: shown(sent), got: shown(got) }, operations: [operation], valid: false }];
}

export const echo: Workload<null> = {
  answers: { echo: { echo: isAny } },
  start: () => null,
  next: (state, _client, _options, random) => ({
    state,
    request: { type: 'echo', echo: `Please echo ${random(128)}` },
  }),
  check: (history) => ({ findings: history.flatMap(findingsOf) }),
};
