import { useState, type ReactNode } from 'react';
import type { Problem } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { Comparison } from './Comparison.tsx';

type Props = { readonly warnings: readonly Problem[]; readonly predict?: () => void };

/** Warnings about the scenario. A dismissed kind of warning stays hidden while the user edits the network. */
export function Warnings({ warnings, predict }: Props): ReactNode {
  const text = useText();
  const [read, setRead] = useState<readonly string[]>([]);
  const unread = warnings.filter((warning) => !read.includes(kindOf(warning)));
  if (unread.length === 0) return null;
  const flows = unread.filter(({ key }) => key === 'warning.compared');
  const endpoints = unread.filter(({ key }) => key === 'warning.compared-endpoint');
  const miss = unread.find(({ key }) => key === 'warning.model-misses');
  const others = unread.filter((warning) => warning !== miss && !warning.key.startsWith('warning.compared'));
  const sentences = [...new Set(others.map(({ key, args }) => text(runtimeKey(key), args)))];
  return (
    <div className="trouble" role="alert">
      <Icon name="warning" />
      {endpoints.length > 0 ? (
        <details>
          <summary>
            {text(runtimeKey(miss?.key ?? 'compared.matches'), miss?.args)}{' '}
            <u>{text(runtimeKey('compared.more'), { count: sentences.length })}</u>
          </summary>
          <Comparison flows={flows} endpoints={endpoints} sentences={sentences} />
        </details>
      ) : flows.length > 0 ? (
        <Comparison flows={flows} endpoints={endpoints} sentences={sentences} />
      ) : (
        <Sentences sentences={sentences} />
      )}
      {endpoints.length > 0 && predict ? (
        <button type="button" className="btn primary" onClick={predict}>
          {text(runtimeKey('compared.predict'))}
        </button>
      ) : null}
      <IconButton icon="close" name={text('kit.close')} onClick={() => setRead([...read, ...unread.map(kindOf)])} />
    </div>
  );
}

/** Several warnings collapse into one line with their count, to leave room for the stage. */
function Sentences({ sentences }: { readonly sentences: readonly string[] }): ReactNode {
  const text = useText();
  if (sentences.length === 1) return <p>{sentences[0]}</p>;
  return (
    <details>
      <summary>{text('app.warnings', { count: sentences.length })}</summary>
      <ul>
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </details>
  );
}

function kindOf({ key, args }: Problem): string {
  return JSON.stringify([key, args['what']]);
}
