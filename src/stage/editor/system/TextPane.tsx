import { yamlLanguage } from '@codemirror/lang-yaml';
import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { asWritten, withPlainLines } from '../../../../workers/core/util/text-lines.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { useText } from '../../../base/i18n/text.ts';
import { CodeEditor } from '../../../base/ui/code/CodeEditor.tsx';
import { download } from '../../../base/ui/download.ts';
import { Icon } from '../../../base/ui/icons.tsx';
import type { Session } from '../../../run/state/types.ts';
import { editingOf } from './editing.ts';
import { fileNameOf } from '../../../run/state/source.ts';
import './system.css';

/** The editor of the scenario's short form. Text without errors replaces the run. */
export function TextPane({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const editing = editingOf(session);
  const { form, typed, problems: ofTyped, selected } = useStore(editing.store);
  const problems = typed === null ? form?.problems : ofTyped;
  const errors = useMemo(
    () => (problems ?? []).map(({ key, args, ...place }) => ({ ...place, message: text(runtimeKey(key), args) })),
    [problems, text],
  );
  const code = typed ?? form?.text;
  const shaded = useMemo(
    () =>
      Object.entries(form && code === form.text ? form.ranges : {}).flatMap(([part, range]) =>
        selected.includes(part) ? [range] : [],
      ),
    [form, code, selected],
  );
  const save = async (shown: string): Promise<void> => {
    const { info, branch, partPositions } = session.store.getState();
    const arranged =
      partPositions && shown === form?.text && (await session.simulator.shortForm(info.run, branch, partPositions));
    const opened = fileNameOf(session.source) ?? '';
    // The model of a Compose file, say, must not replace that file.
    const isOwn = /\.ya?ml$/i.test(opened) && !info.scenario.source?.document['imported'];
    download(
      new Blob([arranged ? arranged.text : shown], { type: 'application/yaml' }),
      isOwn ? opened : `${info.scenario.id}.yaml`,
    );
  };
  return (
    <section className="textpane" aria-label={text('system.text')}>
      {code === undefined ? null : (
        <>
          <CodeEditor
            name={text('system.text.name')}
            code={withPlainLines(code)}
            language={yamlLanguage}
            errors={errors}
            shaded={shaded}
            change={(changed) => editing.type(asWritten(changed, code))}
          />
          <div className="beside">
            <ul aria-live="polite">
              {errors.length === 0 ? <li className="muted only-desk">{text('system.text.how')}</li> : null}
              {errors.map(({ line, column, message }) => (
                <li key={`${line} ${column} ${message}`} className="fieldproblem">
                  {text(runtimeKey('short.at'), { line, column, error: message })}
                </li>
              ))}
            </ul>
            <button type="button" className="act-b" onClick={() => void save(code)}>
              <Icon name="save" size={14} />
              {text('system.text.download')}
            </button>
          </div>
        </>
      )}
    </section>
  );
}
