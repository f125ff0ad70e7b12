import type { ReactNode } from 'react';
import type { Problem } from '../../../workers/service/contract.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';

const HEADINGS = ['flow', 'rate', 'latency'];

const both = (...values: readonly unknown[]): string => values.map(String).join(' ');

/** A recording's rates and latencies beside those of the simulation fitted to it. */
export function Comparison({ flows }: { readonly flows: readonly Problem[] }): ReactNode {
  const text = useText();
  return (
    <table>
      <thead>
        <tr>
          {HEADINGS.map((heading) => (
            <th key={heading} scope="col">
              {text(runtimeKey(`compared.${heading}`))}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {flows.map(({ args }) => (
          <tr key={JSON.stringify(args)}>
            <td>{both(args['from'], '→', args['to'])}</td>
            <td>{both(args['rate'], '|', args['simulatedRate'])}</td>
            <td>{both(args['latency'], '|', args['simulatedLatency'])}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const ENDPOINT_COLUMNS = ['name', 'p50', 'p99', 'count', 'failed'];

/** Compares the endpoints of a trace. Each cell has the recorded and the simulated value. */
export function EndpointComparison({ endpoints }: { readonly endpoints: readonly Problem[] }): ReactNode {
  const text = useText();
  return (
    <table>
      <thead>
        <tr>
          {ENDPOINT_COLUMNS.map((column) => (
            <th key={column} scope="col">
              {column.startsWith('p') ? column : text(runtimeKey(`compared.${column}`))}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {endpoints.map(({ args }) => (
          <tr key={String(args['name'])}>
            {ENDPOINT_COLUMNS.map((column) => (
              <td key={column}>{String(args[column])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
