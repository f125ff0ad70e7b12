import type { StepRecorderOf } from '../../../core/model/presentation/steps.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isEventOf } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { stepWords, timeText } from '../../shared/step-words.ts';
import { splitArithmetic } from './arithmetic.ts';
import { balance } from './protocol.ts';

const title = { en: 'The server of each request', zh: '每个请求分到的服务器' };
const columns = [
  stepWords.time,
  { en: 'client', zh: '客户端' },
  { en: 'request', zh: '请求' },
  { en: 'key', zh: '键' },
  stepWords.server,
];
const creditAfter = { en: 'its credit after', zh: '选中后的当前值' };

type Row = { readonly cells: readonly string[]; readonly credits: ReturnType<typeof splitArithmetic> | null };

/** A row for each request that a balancer forwards. A retry has a row of its own. Smooth round-robin adds its credits. */
export const balanceSteps: StepRecorderOf = ({ topology }, nameOf) => {
  const nodes = topology.nodes.map(({ id }) => id);
  const rows: Row[] = [];
  return {
    take(event) {
      if (!isEventOf(balance, event) || event.input.kind === 'hop') return;
      const picks = notesOf(event, 'balance.pick').filter(({ how }) => how === 'smooth-wrr');
      for (const effect of event.effects) {
        if (effect.kind !== 'send' || effect.message.kind !== 'Request' || effect.message.leg !== 2) continue;
        const { client, request, key } = effect.message;
        const pick = picks.find((each) => each.client === client && each.request === request);
        rows.push({
          cells: [timeText(event.time), nameOf(client), String(request), key, nameOf(effect.to)],
          credits: pick ? splitArithmetic(pick.arithmetic, [...new Set([...nodes, effect.to])]) : null,
        });
      }
    },
    tables() {
      const servers = [...new Set<NodeId>(rows.flatMap(({ credits }) => [...(credits?.sums.keys() ?? [])]))];
      if (servers.length === 0) return [{ title, columns, rows: rows.map(({ cells }) => cells) }];
      const headings = servers.map((server) => ({
        en: `credit of ${nameOf(server)}`,
        zh: `${nameOf(server)} 的当前值`,
      }));
      const creditsOf = ({ credits }: Row) => [
        ...servers.map((server) => credits?.sums.get(server) ?? ''),
        credits?.after ?? '',
      ];
      return [
        {
          title,
          columns: [...columns, ...headings, creditAfter],
          rows: rows.map((row) => [...row.cells, ...creditsOf(row)]),
        },
      ];
    },
  };
};
