import { useContext, useState, type ReactNode } from 'react';
import { stepRows, type StepTable } from '../../../workers/core/model/presentation/steps.ts';
import { tableFormats } from '../../../workers/core/util/table-text.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { copy } from '../../base/ui/clipboard.ts';
import './steps.css';

/** Dijkstra's steps up to the playhead, and buttons that copy them for a document. */
export function StepsPanel({ table }: { readonly table: StepTable }): ReactNode {
  const text = useText();
  const names = useContext(NamesContext);
  const [copied, setCopied] = useState<{ readonly format: string; readonly succeeded: boolean } | null>(null);
  // The marks that keep a name's direction of writing apart are no part of a document.
  const all = stepRows(table, (node) => names.node(node).replace(/[\u2066-\u2069]/g, ''), text('inspector.steps.step'));
  const [heading = [], ...rows] = all;
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard */}
      <section className="tablebox steptable" tabIndex={0}>
        <table className="tbl fib">
          <thead>
            <tr>
              {heading.map((title, column) => (
                <th key={column} scope="col">
                  {title.replace(', p(', ',\np(')}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((cells, step) => (
              <tr key={cells[0]} className={step === rows.length - 1 ? 'hl' : undefined}>
                {cells.map((cell, column) => (
                  <td key={column}>{cell}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <p className="stepcopy">
        {text('inspector.steps.hint')}
        {Object.values(tableFormats).map(({ name: format, write }) => (
          <button
            key={format}
            type="button"
            className="btn"
            aria-label={text('inspector.steps.copy', { format })}
            onClick={() => void copy(write(all)).then((succeeded) => setCopied({ format, succeeded }))}
          >
            {format}
          </button>
        ))}
        <output className="muted">
          {copied
            ? text(copied.succeeded ? 'inspector.steps.copied' : 'inspector.steps.refused', { format: copied.format })
            : null}
        </output>
      </p>
    </>
  );
}
