/** The editor's theme. Custom properties reach into the shadow root, so light and dark follow the page. */
import { HighlightStyle } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

export const highlighting = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--ink-2)', fontWeight: 'var(--w-regular)' },
  { tag: [tags.punctuation, tags.separator, tags.bracket], color: 'var(--ink-3)' },
  { tag: tags.comment, color: 'var(--ink-3)', fontStyle: 'italic', fontWeight: 'var(--w-regular)' },
]);

const tones = {
  violation: '--violation',
  ...Object.fromEntries(['blue', 'orange', 'teal', 'violet'].map((hue) => [hue, `--k-${hue}`])),
};
const toneRules = Object.entries(tones).flatMap(([tone, token]) => [
  [`.cm-line[data-tone=${tone}]`, { background: `var(${token}-wash)` }],
  [`.cm-line[data-tone=${tone}]::after`, { color: `var(${token}-text)` }],
]);

export const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', fontWeight: 'var(--w-bold)' },
  '&.cm-focused': { outline: '2px solid var(--focus)', outlineOffset: '-2px', borderRadius: 'var(--r-3)' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.65' },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--ink)' },
  '.cm-gutters': { background: 'none', border: '0', color: 'var(--ink-3)', fontWeight: 'var(--w-regular)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '34px', paddingRight: '8px' },
  '.shaded': { background: 'var(--wash-2)' },
  // A note takes no layout space: lines that moved at each step could not be edited.
  '[data-note]': { position: 'relative', overflow: 'clip' },
  '[data-note]::after': {
    content: 'attr(data-note)',
    position: 'absolute',
    paddingLeft: '16px',
    whiteSpace: 'nowrap',
    color: 'var(--ink-2)',
    fontFamily: 'var(--font-ui)',
  },
  ...Object.fromEntries(toneRules),
  // The usual underline is a picture in a data URL, which the Content-Security-Policy refuses.
  '.cm-lintRange-error': { backgroundImage: 'none', textDecoration: 'underline wavy var(--violation)' },
  '.cm-tooltip': { background: 'var(--raise)', border: '1px solid var(--line)', font: 'var(--text-12) var(--font-ui)' },
});
