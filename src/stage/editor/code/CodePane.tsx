import { use, useEffect, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { codeOf } from '../../../../workers/core/model/scenario.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';
import { CodeEditor } from '../../../base/ui/code/CodeEditor.tsx';
import { download } from '../../../base/ui/download.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Icon } from '../../../base/ui/icons.tsx';
import { keyName } from '../../../base/ui/keys.ts';
import { OpenMenuContext } from '../../../base/ui/open-menu.ts';
import type { Session } from '../../../run/state/types.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import { atItsLine, editingOf } from '../system/editing.ts';
import { ExamplesButton } from './ExamplesButton.tsx';
import { algorithmLanguage } from './language.ts';
import { noMarks, stepMarks, violationNotes, type StepMarks } from './marks.ts';
import './code.css';

type Props = { readonly session: Session };

/** An algorithm's code beside the stage. Code without errors becomes the run. */
export function CodePane({ session }: Props): ReactNode {
  const text = useText();
  const openMenu = use(OpenMenuContext);
  const editing = editingOf(session);
  const { typed, served } = useStore(editing.store);
  const { scenario } = useStore(session.store, (state) => state.info);
  const running = codeOf(scenario) ?? '';
  const code = typed ?? running;
  const errors = useErrors(session, code === running ? running : null);
  const { shaded, notes } = useMarks(session, code === running ? running : null);
  const file = served ?? `${scenario.processes.at(-1)?.protocol}.ts`;
  useEffect(() => onSaveKey(() => editing.save()), [editing]);
  return (
    <section className="codepane" aria-label={text('algorithm.code')}>
      <header>
        <Icon name="code" />
        <h2>{file}</h2>
        <IconButton
          icon="save"
          name={text('algorithm.download')}
          onClick={() => download(new Blob([code], { type: 'text/plain' }), file)}
        />
        <ExamplesButton />
        <button type="button" className="btn primary" onClick={() => openMenu('hunt')}>
          {text('algorithm.hunt')}
        </button>
      </header>
      <CodeEditor
        name={text('algorithm.editor')}
        code={code}
        language={algorithmLanguage}
        errors={errors}
        shaded={shaded}
        notes={notes}
        readOnly={served !== null}
        change={(changed) => editing.type(changed)}
      />
      <output>
        {errors[0] ? (
          <span className="fieldproblem">{errors[0].message}</span>
        ) : (
          <>
            <b>{text(code === running ? 'algorithm.no-errors' : 'algorithm.changed')}</b>{' '}
            <span>
              {served === null
                ? text('algorithm.how', { key: keyName('S', 'command') })
                : text('algorithm.how.served', { file })}
            </span>
          </>
        )}
      </output>
    </section>
  );
}

/** @returns stops listening */
function onSaveKey(save: () => void): () => void {
  const listen = (press: KeyboardEvent): void => {
    if (!(press.ctrlKey || press.metaKey) || press.altKey || press.key.toLowerCase() !== 's') return;
    press.preventDefault();
    save();
  };
  document.addEventListener('keydown', listen);
  return () => document.removeEventListener('keydown', listen);
}

type CodeError = { readonly from: number; readonly to: number; readonly message: string };

/**
 * Why the typed code does not run, or else why the run has halted.
 * @param running the run's code, while the editor shows that
 */
function useErrors(session: Session, running: string | null): readonly CodeError[] {
  const text = useText();
  const language = useLanguage();
  const problems = useStore(editingOf(session).store, (state) => state.problems);
  const halt = useStore(session.store, (state) => state.index?.problem);
  return useMemo(() => {
    const ofRun = running !== null && halt ? [atItsLine(halt, running)] : [];
    return (running === null ? problems : ofRun).map(({ key, args, line, from, to }) => {
      const place = line > 0 && language && { place: text('algorithm.line', { line }) };
      return { from, to, message: text(runtimeKey(key), { ...args, ...place }) };
    });
  }, [problems, halt, running, text, language]);
}

/** @param running the run's code, while the editor shows that: the lines of other code mean nothing to the run */
function useMarks(session: Session, running: string | null): StepMarks {
  const text = useText();
  const event = useFrame(session)?.current;
  const codeLines = useStore(session.store, (state) => state.info.codeLines);
  const violations = useStore(session.store, (state) => state.index?.violations);
  if (running === null || !codeLines) return noMarks;
  const { shaded, notes } = event ? stepMarks(event, running, codeLines, text) : noMarks;
  return { shaded, notes: [...notes, ...violationNotes(violations ?? [], codeLines, text)] };
}
