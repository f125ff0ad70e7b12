import type { ReactNode } from 'react';
import type { Problem } from '../../../workers/service/contract.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';

const FLOW_COLUMNS = ['flow', 'rate', 'latency'];
const ENDPOINT_COLUMNS = ['name', 'p50', 'p99', 'count', 'failed'];

const both = (...values: readonly unknown[]): string => values.map(String).join(' ');

/** The cells of a flow between two hosts, or else of a trace's endpoint. */
function cellsOf({ key, args }: Problem): readonly string[] {
  if (key === 'warning.compared-endpoint') return ENDPOINT_COLUMNS.map((column) => String(args[column]));
  return [
    both(args['from'], '→', args['to']),
    both(args['rate'], '|', args['simulatedRate']),
    both(args['latency'], '|', args['simulatedLatency']),
  ];
}

type Props = Record<'flows' | 'endpoints', readonly Problem[]> & { readonly sentences: readonly string[] };

/** A recording's figures beside those of the simulation fitted to it. Each cell has both values. */
export function Comparison({ flows, endpoints, sentences }: Props): ReactNode {
  const text = useText();
  const [columns, rows] = endpoints.length > 0 ? [ENDPOINT_COLUMNS, endpoints] : [FLOW_COLUMNS, flows];
  const headings = columns.map((column) => (column.startsWith('p') ? column : text(runtimeKey(`compared.${column}`))));
  return (
    <div className="flows">
      <table>
        <thead>
          <tr>
            {headings.map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((compared, row) => (
            <tr key={row}>
              {cellsOf(compared).map((cell, column) => (
                <td key={column}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>{sentences.join(' ')}</p>
    </div>
  );
}
