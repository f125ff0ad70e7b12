import type { ReactNode } from 'react';
import type { Panel } from '../../../workers/core/model/presentation/panel.ts';
import { cellText, tableTexts } from '../../../workers/core/model/presentation/steps.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { HashPanel } from '../inspector/hash/HashPanels.tsx';
import { PanelBody, Title } from '../inspector/PanelView.tsx';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { useNodePanels } from '../shared/useNodePanels.ts';
import { useStepTables } from '../steps/Steps.tsx';
import { StepTableView } from '../steps/StepTableView.tsx';

/** The height of a row (em), as in the styles. */
const ROW = 1.9;
const fontWithin = (...limits: number[]): number => Math.max(11, Math.floor(Math.min(16, ...limits)));

const isHash = (panel: Panel) => panel.kind === 'hash-ring' || panel.kind === 'hash-table';
const countRows = (panel: Panel): number =>
  'rows' in panel ? panel.rows.length + 1 : 'fields' in panel ? panel.fields.length : 0;

/** Highlights the rows that begin with the mark, and no others. */
function withMark(panel: Panel, mark: string | undefined): Panel {
  if (panel.kind !== 'table' || mark === undefined) return panel;
  const rows = panel.rows.map(({ cells }) => ({
    cells,
    highlight: String(cells[0]?.node ?? cells[0]?.value) === mark,
  }));
  return { ...panel, rows };
}

/** The same panel of the inspector for several nodes: a table, or the keys on a hash ring. */
export function NodePanels({ session, view, width, height }: StageViewProps): ReactNode {
  const text = useText();
  const all = useNodePanels(session, view.nodes).filter(({ panel }) => isHash(panel) === (view.kind === 'ring'));
  const shown = all.filter(({ panel }) => panel.id === (view.id ?? all[0]?.panel.id));
  const first = shown[0]?.panel;
  if (!first) return <NothingYet session={session} view={view} ids={all.map(({ panel }) => panel.id)} />;
  if (isHash(first)) {
    const marked = first.keys.find(({ key }) => key === view.mark);
    const owners = marked ? [...new Set([marked.was ?? marked.node, marked.node])] : [];
    return (
      <div className="viewring">
        <HashPanel panel={first} markedKey={String(view.mark)} />
        <p className="viewkey">
          {text('stage-view.sample', { count: first.keys.length })}
          {marked ? (
            <span>
              ◯ {marked.key}: {owners.map((node) => sessionNames(session).node(node)).join(' → ')}
            </span>
          ) : null}
        </p>
      </div>
    );
  }
  const rows = shown.reduce((sum, { panel }) => sum + countRows(panel) + 1.5, 0);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <div className="viewtables" tabIndex={0} style={{ fontSize: fontWithin(height / rows / ROW, width / 30) }}>
      {shown.map(({ node, panel }, at) => (
        <div key={at}>
          <p className="viewtitle">
            {sessionNames(session).long(node)} · <Title of={panel.title} />
          </p>
          <PanelBody session={session} panel={withMark(panel, view.mark?.toString())} />
        </div>
      ))}
    </div>
  );
}

/** The newest rows of the textbook's table. The mark names a column. */
export function StepTable({ session, view, width, height }: StageViewProps): ReactNode {
  const language = useLanguage();
  const table = useStepTables(session)?.tables.at(-1);
  if (!table) return <NothingYet session={session} view={view} />;
  const [heading = [], ...rows] = tableTexts(table, language);
  const widths = heading.map((_, at) => Math.max(3, ...rows.map((cells) => textWidth(cells[at] ?? '', 10) / 10 + 1)));
  const fontSize = fontWithin(height / (rows.length + 3) / ROW, width / widths.reduce((sum, each) => sum + each, 0));
  const newest = rows.slice(-Math.max(1, Math.floor(height / fontSize / ROW) - 3));
  const marked = heading.findIndex((title) => view.mark !== undefined && title.includes(String(view.mark)));
  return (
    <div className="viewtables" style={{ fontSize }}>
      <div>
        <p className="viewtitle">{cellText(table.title, language)}</p>
        <StepTableView rows={[heading, ...newest]} markedColumn={marked} marksLast />
      </div>
    </div>
  );
}
