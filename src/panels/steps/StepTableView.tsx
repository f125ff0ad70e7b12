import { useState, type ReactNode } from 'react';
import { tableFormats } from '../../../workers/core/util/table-text.ts';
import { useText } from '../../base/i18n/text.ts';
import { copy } from '../../base/ui/clipboard.ts';
import './steps.css';

type Rows = readonly (readonly string[])[];

type Props = { readonly rows: Rows; readonly marksLast?: true; readonly markedColumn?: number };

/** The first of `rows` is the header. */
export function StepTableView({ rows: [heading = [], ...rows], marksLast, markedColumn }: Props): ReactNode {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <section className="tablebox steptable" tabIndex={0}>
      <table className="tbl fib">
        <thead>
          <tr>
            {heading.map((title, column) => (
              <th key={column} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, step) => (
            <tr key={step} className={marksLast && step === rows.length - 1 ? 'hl' : undefined}>
              {cells.map((cell, column) => (
                <td key={column} className={column === markedColumn ? 'marked' : undefined}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Buttons that copy a table for a document. */
export function CopyButtons({ rows }: { readonly rows: Rows }): ReactNode {
  const text = useText();
  const [copied, setCopied] = useState<{ readonly format: string; readonly succeeded: boolean } | null>(null);
  return (
    <p className="stepcopy">
      {text('steps.hint')}
      {Object.values(tableFormats).map(({ name: format, write }) => (
        <button
          key={format}
          type="button"
          className="btn"
          aria-label={text('steps.copy', { format })}
          onClick={() => void copy(write(rows)).then((succeeded) => setCopied({ format, succeeded }))}
        >
          {format}
        </button>
      ))}
      <output className="muted">
        {copied ? text(copied.succeeded ? 'steps.copied' : 'steps.refused', { format: copied.format }) : null}
      </output>
    </p>
  );
}
