import type { ReactNode } from 'react';
import { SECOND } from '../../../workers/core/model/time.ts';
import type { CaptureOptions, PacketsSummary } from '../../../workers/service/contract.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { readBareNumber } from '../../../workers/core/model/quantity.ts';
import { NumberInput } from '../../base/ui/NumberInput.tsx';

/** Reads the fields of `CaptureChoices`. An empty field sets no option. */
export function captureOptionsIn(form: HTMLFormElement): CaptureOptions {
  const data = new FormData(form);
  const [decodeAs, from, to, filter] = ['decodeAs', 'from', 'to', 'filter'].map((name) => {
    const value = data.get(name);
    return typeof value === 'string' ? value.trim() : '';
  });
  return {
    ...(decodeAs && { decodeAs: decodeAs.replaceAll(/\s*=\s*/g, '=').match(/[^\s,，]+/g) ?? [] }),
    ...(from && { from: Math.round(readBareNumber(from)! * SECOND) }),
    ...(to && { to: Math.round(readBareNumber(to)! * SECOND) }),
    ...(filter && { filter }),
  };
}

/** A capture's summary, with fields for the packets to open and for the protocol of a port. */
export function CaptureChoices({ summary }: { readonly summary: PacketsSummary }): ReactNode {
  const text = useText();
  const { packets, seconds, fits } = summary;
  const plain = { autoComplete: 'off', autoCapitalize: 'off', spellCheck: false };
  return (
    <>
      <p>{text('open.packets', { packets: formatCount(packets), seconds: formatNumber(seconds) })}</p>
      {fits ? null : <p>{text('open.packets.select')}</p>}
      <div className="pickrange">
        <label className="pick">
          {text('open.packets.from')}
          <NumberInput name="from" min={0} placeholder="0" />
        </label>
        <label className="pick">
          {text('open.packets.to')}
          <NumberInput name="to" min={0} placeholder={String(seconds)} />
        </label>
      </div>
      <label className="pick">
        {text('open.packets.filter')}
        <input name="filter" placeholder="ip.addr == 10.0.0.5 && tcp.port == 9092" {...plain} />
      </label>
      <label className="pick">
        {text('open.packets.decode-as')}
        <input name="decodeAs" placeholder="29092=kafka, 8053=dns" {...plain} />
      </label>
    </>
  );
}
