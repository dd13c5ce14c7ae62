import { defaultKeymap, history, historyKeymap, insertNewline } from '@codemirror/commands';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting, syntaxTree } from '@codemirror/language';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import {
  Decoration,
  drawSelection,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import type { CodeLanguage } from './code-language';
import { languageSupport, NUMBER, WORDS } from './language';
import { lineBreakOf } from './line-break';

export interface CodeViewOptions {
  readonly label: string;
  readonly language: CodeLanguage;
  readonly isReadOnly: boolean;
  readonly onInput: (text: string) => void;
}

const colours = HighlightStyle.define([
  { tag: WORDS.name, color: 'var(--code-key)' },
  { tag: WORDS.text, color: 'var(--code-str)' },
  { tag: WORDS.number, color: 'var(--code-num)' },
  { tag: WORDS.note, color: 'var(--code-note)' },
]);

const theme = EditorView.theme({
  '&': { color: 'var(--ink)', background: 'var(--surface)', height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: 'var(--t-code)', lineHeight: '20px' },
  '.cm-content': { padding: '4px 0 24px', caretColor: 'var(--ink)' },
  '.cm-line': { padding: '0 24px 0 16px' },
  '.cm-gutters': { background: 'var(--surface)', color: 'var(--ink-3)', border: '0', paddingLeft: '8px' },
  '.cm-number': { color: 'var(--code-num)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    background: 'color-mix(in srgb, var(--accent) 22%, transparent)',
  },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--chosen)' },
});

/** Numbers in YAML. */
const scalars = new MatchDecorator({
  regexp: /[^\s,:[\]{}]+/g,
  decorate(add, from, to, [word], { state }) {
    const { name, parent } = syntaxTree(state).resolveInner(from, 1);
    if (name === 'Literal' && parent?.name !== 'Key' && NUMBER.test(word)) add(from, to, NUMBER_MARK);
  },
});
const NUMBER_MARK = Decoration.mark({ class: 'cm-number' });
const yamlNumbers = ViewPlugin.define(
  (view) => ({
    marks: scalars.createDeco(view),
    update(change: ViewUpdate) {
      const isParsed = syntaxTree(change.startState) !== syntaxTree(change.state);
      this.marks = isParsed ? scalars.createDeco(change.view) : scalars.updateDeco(change, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);

/** Where a browser itself replaces several lines, it writes styles into them, which the Content-Security-Policy refuses. */
const typedOverSelection = EditorView.domEventHandlers({
  beforeinput(event, view) {
    const { selection, readOnly } = view.state;
    if (event.inputType !== 'insertText' || !event.data || selection.main.empty || readOnly) return false;
    view.dispatch(view.state.replaceSelection(event.data), { userEvent: 'input.type', scrollIntoView: true });
    event.preventDefault();
    return true;
  },
});

const lineBreaks = new Compartment();

/** A text without a line break takes those of what is pasted. Any other keeps its own. */
const pastedLineBreaks: Extension = [
  EditorView.domEventHandlers({
    paste({ clipboardData }, view) {
      const lineBreak = lineBreakOf(clipboardData?.getData('text/plain') ?? '');
      if (view.state.doc.lines === 1)
        view.dispatch({ effects: lineBreaks.reconfigure(EditorState.lineSeparator.of(lineBreak)) });
      return false;
    },
  }),
  EditorView.clipboardInputFilter.of((pasted, { doc, lineBreak }) =>
    doc.lines === 1 ? pasted : pasted.replace(/\r\n?|\n/g, lineBreak),
  ),
];

/** Only brackets tell where an indentation ends. In other texts, the editor would leave spaces that nobody has typed. */
const breakLine = (view: EditorView): boolean => !view.state.readOnly && insertNewline(view);
const plainEnter = keymap.of([{ key: 'Enter', run: breakLine, shift: breakLine }]);

export function codeState(text: string, { label, language, isReadOnly, onInput }: CodeViewOptions): EditorState {
  const extensions: Extension[] = [
    lineBreaks.of(EditorState.lineSeparator.of(lineBreakOf(text))),
    pastedLineBreaks,
    language === 'json' || language === 'hcl' ? indentOnInput() : plainEnter,
    EditorView.contentAttributes.of({ 'aria-label': label, ...(isReadOnly && { tabindex: '0' }) }),
    EditorState.readOnly.of(isReadOnly),
    EditorView.editable.of(!isReadOnly),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && onInput(state.sliceDoc())),
    EditorView.lineWrapping,
    typedOverSelection,
    ...[lineNumbers(), history(), drawSelection(), highlightSpecialChars(), bracketMatching()],
    ...[theme, syntaxHighlighting(colours), keymap.of([...defaultKeymap, ...historyKeymap])],
    languageSupport(language) ?? [],
    language === 'yaml' ? yamlNumbers : [],
  ];
  return EditorState.create({ doc: text, extensions });
}

/**
 * The editor within a shadow root: only there does CodeMirror use style sheets that the Content-Security-Policy allows without
 * exceptions.
 */
export function openCodeView(host: HTMLElement, state: EditorState): EditorView {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const view = new EditorView({ state, parent: root, root });
  // The box is often higher than its text, and the whole of it is the editor.
  host.onmousedown = (event) => {
    if (event.composedPath().includes(view.contentDOM)) return;
    event.preventDefault();
    view.focus();
  };
  return view;
}
