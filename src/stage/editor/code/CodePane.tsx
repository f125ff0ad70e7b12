import { use, useEffect, useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { algorithmCode } from '../../../../workers/core/model/scenario.ts';
import type { NodeChallenge } from '../../../../workers/service/contract.ts';
import { formatInstant } from '../../../base/i18n/format.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { useText } from '../../../base/i18n/text.ts';
import { CodeEditor } from '../../../base/ui/code/CodeEditor.tsx';
import { download } from '../../../base/ui/download.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Icon } from '../../../base/ui/icons.tsx';
import { keyName } from '../../../base/ui/keys.ts';
import { OpenMenuContext } from '../../../base/ui/open-menu.ts';
import { invariantText } from '../../../run/checks/violations.ts';
import { isCompiled } from '../../../run/code/awaited-code.ts';
import type { Session } from '../../../run/state/types.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import { atItsLine, editingOf } from '../system/editing.ts';
import { ChallengeChoice } from './ChallengeChoice.tsx';
import { ExamplesButton } from './ExamplesButton.tsx';
import { algorithmLanguage, nodeLanguage } from './language.ts';
import { noMarks, stepMarks, violationNotes, type StepMarks } from './marks.ts';
import './code.css';

type Props = { readonly session: Session };

/** The code of an algorithm or a node beside the stage. */
export function CodePane({ session }: Props): ReactNode {
  const text = useText();
  const openMenu = use(OpenMenuContext);
  const { typed, served } = useStore(editingOf(session).store);
  const { scenario, codeLines } = useStore(session.store, (state) => state.info);
  const code = typed ?? algorithmCode(scenario) ?? '';
  // Code without known handler lines is a Maelstrom node: only an algorithm declares handlers.
  const isNode = codeLines === undefined;
  const challenges = useChallenges(session, isNode);
  const file =
    served ?? (isCompiled(code) ? 'my-node.wasm' : isNode ? 'my-node.js' : `${scenario.processes.at(-1)?.protocol}.ts`);
  return (
    <section className="codepane" aria-label={text('algorithm.code')}>
      <header>
        <Icon name="code" />
        <h2>{file}</h2>
        {isCompiled(code) ? null : (
          <IconButton
            icon="save"
            name={text('algorithm.download')}
            onClick={() => download(new Blob([code], { type: 'text/plain' }), file)}
          />
        )}
        <ExamplesButton challenges={isNode ? challenges : null} />
        <button type="button" className="btn primary" onClick={() => openMenu('hunt')}>
          {text('algorithm.hunt')}
        </button>
      </header>
      {isNode && served === null ? <ChallengeChoice session={session} challenges={challenges} /> : null}
      {isCompiled(code) ? <p>{text('node.compiled')}</p> : <Editor session={session} file={file} isNode={isNode} />}
    </section>
  );
}

function useChallenges({ simulator }: Session, isNode: boolean): readonly NodeChallenge[] {
  const [challenges, setChallenges] = useState<readonly NodeChallenge[]>([]);
  useEffect(() => {
    // A crash of the worker is reported elsewhere.
    if (isNode) simulator.nodeChallenges().then(setChallenges, () => {});
  }, [simulator, isNode]);
  return challenges;
}

/** The code editor. Code without errors replaces the run. */
function Editor({ session, file, isNode }: Props & { readonly file: string; readonly isNode: boolean }): ReactNode {
  const text = useText();
  const editing = editingOf(session);
  const { typed, served } = useStore(editing.store);
  const running = useStore(session.store, (state) => algorithmCode(state.info.scenario)) ?? '';
  const code = typed ?? running;
  const errors = useErrors(session, code === running ? running : null);
  const { shaded, notes } = useMarks(session, code === running ? running : null);
  // An algorithm's broken invariant is marked at its line. The checks of a node have no lines.
  const broken = useStore(session.store, (state) =>
    isNode && code === running ? state.index?.violations[0] : undefined,
  );
  const problem =
    errors[0]?.message ??
    (broken && text('node.broken', { check: invariantText(broken.invariant, text), time: formatInstant(broken.time) }));
  useEffect(() => onSaveKey(() => editing.save()), [editing]);
  return (
    <>
      <CodeEditor
        name={text(isNode ? 'node.editor' : 'algorithm.editor')}
        code={code}
        language={isNode ? nodeLanguage : algorithmLanguage}
        errors={errors}
        shaded={shaded}
        notes={notes}
        readOnly={served !== null}
        change={(changed) => editing.type(changed)}
      />
      <output>
        {problem ? (
          <span className="fieldproblem">{problem}</span>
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
    </>
  );
}

/** @returns a function that removes the listener */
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
 * The errors: why the typed code does not run, or else why the run has halted, or the line at which a node has failed.
 * @param running the run's code, if the editor shows it unchanged
 */
function useErrors(session: Session, running: string | null): readonly CodeError[] {
  const text = useText();
  const problems = useStore(editingOf(session).store, (state) => state.problems);
  const halt = useStore(session.store, (state) => state.index?.problem);
  const failed = useStore(session.store, (state) => state.index?.violations.find(({ args }) => 'line' in args));
  return useMemo(() => {
    const problem = halt ?? (failed && { key: 'code.error', args: { ...failed.args, what: failed.args['error']! } });
    const ofRun = running !== null && problem ? [atItsLine(problem, running)] : [];
    return (running === null ? problems : ofRun).map(({ key, args, line, from, to }) => {
      const place = line > 0 && { place: text('algorithm.line', { line }) };
      return { from, to, message: text(runtimeKey(key), { ...args, ...place }) };
    });
  }, [problems, halt, failed, running, text]);
}

/** @param running the run's code, if the editor shows it unchanged; otherwise the run's line numbers do not apply */
function useMarks(session: Session, running: string | null): StepMarks {
  const text = useText();
  const event = useFrame(session)?.current;
  const codeLines = useStore(session.store, (state) => state.info.codeLines);
  const violations = useStore(session.store, (state) => state.index?.violations);
  if (running === null || !codeLines) return noMarks;
  const { shaded, notes } = event ? stepMarks(event, running, codeLines, text) : noMarks;
  return { shaded, notes: [...notes, ...violationNotes(violations ?? [], codeLines, text)] };
}
