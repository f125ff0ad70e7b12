import type { ReactNode } from 'react';
import type { Problem } from '../../../workers/service/contract.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';

const HEADINGS = ['flow', 'rate', 'latency'];

const both = (...values: readonly unknown[]): string => values.map(String).join(' ');

/** The rates and latencies of a recording beside those of the simulation that was made of it. */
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
