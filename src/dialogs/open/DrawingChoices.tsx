import type { ReactNode } from 'react';
import type { GraphSummary, Problem } from '../../../workers/service/contract.ts';
import { grouped } from '../../../workers/core/util/list.ts';
import { isolated } from '../../base/i18n/isolate.ts';
import { translateOr, useText } from '../../base/i18n/text.ts';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';

type Props = Pick<NonNullable<GraphSummary['system']>, 'parts'> & {
  readonly problem: Problem | null;
  readonly opening: boolean;
  readonly run: () => void;
  /** The choices for a network of routers. */
  readonly children: ReactNode;
};

/** The parts that a drawing of an architecture shows, by their guessed roles. */
export function DrawingChoices({ parts, problem, opening, run, children }: Props): ReactNode {
  const text = useText();
  return (
    <div className="filechoices">
      <p>{text('open.system')}</p>
      <dl className="drawnparts">
        {[...grouped(parts, ({ kind }) => kind)].map(([kind, own]) => (
          <div key={kind}>
            <dt>{translateOr(`system.kind.${kind}`, kind)}</dt>
            <dd>{own.map(({ name }) => isolated(name)).join(', ')}</dd>
          </div>
        ))}
      </dl>
      {problem ? <ProblemLine problem={problem} /> : null}
      <div className="dialogacts">
        <button type="button" className="btn primary" disabled={opening} onClick={run}>
          {text(opening ? 'open.opening' : 'open.system.run')}
        </button>
      </div>
      <details>
        <summary>{text('open.system.network')}</summary>
        {children}
      </details>
    </div>
  );
}
