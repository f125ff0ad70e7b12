import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { syntaxHighlighting } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import {
  Annotation,
  Compartment,
  EditorState,
  RangeSet,
  StateEffect,
  StateField,
  Transaction,
  type Extension,
  type Text,
} from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from '@codemirror/view';
import { useEffect, useEffectEvent, useRef, type ReactNode } from 'react';
import { highlighting, theme } from './theme.ts';

/** An annotation at the end of a line, not part of the code. The line takes the colour of the `tone`. */
export type LineNote = { readonly line: number; readonly text: string; readonly tone: string };

type Props = {
  /** The accessible name. */
  readonly name: string;
  readonly code: string;
  /** The language with its completion and keys. Must stay the same object. */
  readonly language: Extension;
  /** `from` and `to` are offsets into `code`. */
  readonly errors: readonly { readonly from: number; readonly to: number; readonly message: string }[];
  /** The lines that these ranges touch are shaded. */
  readonly shaded: readonly (readonly [from: number, to: number])[];
  readonly notes?: readonly LineNote[];
  readonly readOnly?: boolean;
  /** Called for the user's edits, not for a new `code` prop. */
  readonly change: (code: string) => void;
};

const fromOutside = Annotation.define<true>();
const mark = StateEffect.define<DecorationSet>();
/** The marks of lines move with the text until they are set again. */
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, { effects, changes }) => effects.find((effect) => effect.is(mark))?.value ?? before.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});
const naming = new Compartment();
const shadedLine = Decoration.line({ class: 'shaded' });

/** Where Chromium replaces a selection itself, it writes a `style` attribute, which the page's policy refuses. */
const replacingSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, editor) {
    if (inputType !== 'insertText' || data === null) return false;
    // The browser reports a new selection only in a later task.
    document.dispatchEvent(new Event('selectionchange'));
    if (editor.state.selection.main.empty) return false;
    editor.dispatch(editor.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

function shadedLines(doc: Text, ranges: Props['shaded']): DecorationSet {
  const lineAt = (offset: number): number => doc.lineAt(Math.min(offset, doc.length)).number;
  const lines = ranges.flatMap(([from, to]) =>
    Array.from({ length: lineAt(Math.max(from, to - 1)) - lineAt(from) + 1 }, (_line, at) => lineAt(from) + at),
  );
  return Decoration.set(
    lines.map((line) => shadedLine.range(doc.line(line).from)),
    true,
  );
}

function notedLines(doc: Text, notes: readonly LineNote[]): DecorationSet {
  const decorations = notes
    .filter(({ line }) => line >= 1 && line <= doc.lines)
    .map(({ line, text, tone }) =>
      Decoration.line({ attributes: { 'data-note': text, 'data-tone': tone } }).range(doc.line(line).from),
    );
  return Decoration.set(decorations, true);
}

const noNotes: readonly LineNote[] = [];

/**
 * CodeMirror in a shadow root: there it adopts its style sheets, while in the document it would write a `<style>`, which
 * the Content-Security-Policy refuses. Tab leaves the editor.
 */
export function CodeEditor({
  name,
  code,
  language,
  errors,
  shaded,
  notes = noNotes,
  readOnly = false,
  change,
}: Props): ReactNode {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const changed = useEffectEvent(change);
  useEffect(() => {
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const editor = new EditorView({
      root,
      parent: root,
      extensions: [
        language,
        lineNumbers(),
        history(),
        keymap.of([...defaultKeymap, ...historyKeymap]),
        EditorView.lineWrapping,
        syntaxHighlighting(highlighting),
        theme,
        replacingSelection,
        marks,
        naming.of([]),
        EditorView.updateListener.of(({ docChanged, transactions, state }) => {
          if (docChanged && !transactions.some((each) => each.annotation(fromOutside))) changed(state.doc.toString());
        }),
      ],
    });
    view.current = editor;
    return () => editor.destroy();
  }, [language]);
  useEffect(() => {
    const editor = view.current!;
    const { doc } = editor.state;
    if (doc.eq(editor.state.toText(code))) return;
    // The initial text must not be undoable.
    const annotations = [fromOutside.of(true), Transaction.addToHistory.of(doc.length > 0)];
    editor.dispatch({ changes: { from: 0, to: doc.length, insert: code }, annotations });
  }, [code]);
  useEffect(() => {
    const editor = view.current!;
    const { doc } = editor.state;
    const within = (offset: number): number => Math.min(offset, doc.length);
    const diagnostics = errors.map(({ from, to, message }) => ({
      from: within(from),
      to: within(Math.max(from, to)),
      message,
      severity: 'error' as const,
    }));
    const attributes = EditorView.contentAttributes.of({ 'aria-label': name, tabindex: '0' });
    const effects = naming.reconfigure([attributes, EditorState.readOnly.of(readOnly)]);
    editor.dispatch(setDiagnostics(editor.state, diagnostics), { effects });
  }, [name, errors, readOnly]);
  useEffect(() => {
    const editor = view.current!;
    const { doc } = editor.state;
    editor.dispatch({ effects: mark.of(RangeSet.join([shadedLines(doc, shaded), notedLines(doc, notes)])) });
  }, [shaded, notes]);
  return <div ref={host} className="codeeditor" />;
}
