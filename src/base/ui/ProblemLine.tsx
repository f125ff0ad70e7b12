import type { ReactNode } from 'react';
import type { Problem } from '../../../workers/service/contract.ts';
import { useText } from '../i18n/text.ts';
import { runtimeKey } from '../i18n/keys.ts';

export function ProblemLine({ problem }: { readonly problem: Problem }): ReactNode {
  const text = useText();
  if (problem.placed) {
    return (
      <div className="openproblem" role="alert">
        {problem.placed.map(({ key, args, line, column }) => (
          <p key={`${key} ${line} ${column} ${JSON.stringify(args)}`}>
            {text(runtimeKey('short.at'), { line, column, error: text(runtimeKey(key), args) })}
          </p>
        ))}
      </div>
    );
  }
  return (
    <p className="openproblem" role="alert">
      {text(runtimeKey(problem.key), problem.args)}
    </p>
  );
}
