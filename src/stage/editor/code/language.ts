/** JavaScript and TypeScript for the editor, with completion of the interface in `docs/algorithms.md`. */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  snippetCompletion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { javascript, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting, syntaxTree } from '@codemirror/language';
import { Prec, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { ProtocolDefinition, Self } from '../../../../workers/service/contract.ts';

/** The snippet for each name; `#{…}` is a placeholder. The types keep both lists complete. */
const ofSelf: { readonly [name in keyof Self]: string } = {
  id: 'id',
  peers: 'peers',
  others: 'others',
  links: 'links',
  config: 'config',
  now: 'now',
  monotonic: 'monotonic',
  send: "send(#{to}, { kind: '#{Hello}' })",
  setTimer: "setTimer('#{name}', '#{100ms}')",
  clearTimer: "clearTimer('#{name}')",
  random: 'random(#{below})',
  bug: "bug('#{name}')",
  persist: 'persist(#{disk})',
  apply: 'apply(#{store}, #{request})',
  reply: 'reply(#{request}, { ok: #{true}, value: #{null} })',
  redirect: 'redirect(#{request}, #{leader})',
  note: "note('#{sentence}')",
};

const ofDefinition: { readonly [key in keyof ProtocolDefinition]-?: string } = {
  name: "name: '#{name}',",
  start: 'start(self, config, disk) {\n\t#{}\n\treturn {};\n},',
  receive: 'receive(self, state, from, message) {\n\t#{}\n\treturn state;\n},',
  expire: 'expire(self, state, timer) {\n\t#{}\n\treturn state;\n},',
  request: 'request(self, state, request) {\n\t#{}\n\treturn state;\n},',
  linkChanged: 'linkChanged(self, state, link, up) {\n\t#{}\n\treturn state;\n},',
  settings: "settings: { #{timeout}: '#{100ms}' },",
  invariants: "invariants: {\n\t'#{name}': (states) => #{true},\n},",
  eventually: "eventually: {\n\t'#{name}': (states) => #{true},\n},",
  within: "within: '#{5s}',",
  sometimes: "sometimes: {\n\t'#{name}': (states) => #{true},\n},",
  metrics: "metrics: {\n\t'#{name}': (states) => #{0},\n},",
  bugs: "bugs: { '#{name}': '#{rule}' },",
  texts: "texts: { #{key}: '#{sentence}' },",
  label: 'label: (state) => #{null},',
  role: "role: (state) => (#{state.leads} ? 'leader' : null),",
  roles: "roles: { #{primary}: '#{violet}' },",
  arrows: 'arrows: (state) => ({ #{parent}: #{state.parent} }),',
  table: 'table: (state) => ({ #{clock}: #{state.clock} }),',
  size: 'size: (message) => #{100},',
  transport: "transport: 'tcp',",
  settling: "settling: '#{1s}',",
  scenario: "scenario: { nodes: #{5}, links: { shape: '#{ring}' } },",
};

function optionsOf(snippets: { readonly [name: string]: string }): CompletionResult['options'] {
  return Object.entries(snippets).map(([label, snippet]) => {
    const firstLine = snippet.slice(label.length).split('\n', 1)[0]!;
    return snippetCompletion(snippet, {
      label,
      detail: firstLine.replace(/#\{(.*?)\}/g, '$1').replace(/( \{|,)$/, ''),
      boost: 1,
    });
  });
}

/** Whether the cursor is directly inside the object passed to `defineProtocol`. */
function isInDefinition({ state, pos }: CompletionContext): boolean {
  const node = syntaxTree(state).resolveInner(pos, -1);
  const object = node.name === 'PropertyDefinition' ? node.parent?.parent : node;
  const call = object?.name === 'ObjectExpression' ? object.parent?.parent : null;
  return call?.name === 'CallExpression' && state.sliceDoc(call.from, call.to).startsWith('defineProtocol');
}

function completeInterface(context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/\w*/)!;
  const found = { from: word.from, validFor: /^\w*$/ };
  if (context.matchBefore(/\bself\.\w*/)) return { ...found, options: optionsOf(ofSelf) };
  const isWanted = (word.text !== '' || context.explicit) && isInDefinition(context);
  return isWanted ? { ...found, options: optionsOf(ofDefinition) } : null;
}

const highlighting = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--ink-2)' },
  { tag: [tags.string, tags.number, tags.bool], color: 'var(--k-blue-text)' },
]);

const theme = EditorView.theme({
  '.cm-scroller': { fontWeight: 'var(--w-regular)' },
  '&.cm-focused': { borderRadius: '0' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--ink)', color: 'var(--on-ink)' },
  '.cm-completionDetail': { margin: '0', fontStyle: 'normal' },
});

export const nodeLanguage: Extension = [
  javascript({ typescript: true }),
  autocompletion({ icons: false }),
  closeBrackets(),
  keymap.of(closeBracketsKeymap),
  bracketMatching(),
  indentOnInput(),
  syntaxHighlighting(highlighting),
  Prec.high(theme),
];

export const algorithmLanguage: Extension = [
  nodeLanguage,
  typescriptLanguage.data.of({ autocomplete: completeInterface }),
];
