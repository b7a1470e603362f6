import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { Compartment, EditorState, type Extension, Transaction } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'

/** A text editor. */
export interface Editor {
  text(): string
  setText(text: string): void
  /** Ignores the user's input. `setText` still works. */
  setReadOnly(isReadOnly: boolean): void
  destroy(): void
}

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--behind-text)' },
  { tag: [tags.string, tags.attributeValue], color: 'var(--ink)' },
  { tag: tags.comment, color: 'var(--muted)' },
  { tag: tags.punctuation, color: 'var(--muted)' },
])

const theme = EditorView.theme({
  '&': { height: '100%', backgroundColor: 'transparent', color: 'var(--ink)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', fontSize: '12px', lineHeight: '1.5' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--muted)', border: 'none' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
})

/** Creates an editor, for YAML by default. Tab moves the focus instead of indenting. */
export function createEditor(
  parent: HTMLElement,
  label: string,
  onSubmit: () => void,
  extensions: Extension = yaml(),
): Editor {
  const readOnly = new Compartment()
  const view = new EditorView({
    parent,
    extensions: [
      lineNumbers(),
      history(),
      EditorView.lineWrapping,
      readOnly.of([]),
      extensions,
      syntaxHighlighting(colours),
      theme,
      keymap.of([{ key: 'Mod-Enter', run: () => (onSubmit(), true) }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': label }),
    ],
  })
  return {
    text: () => view.state.doc.toString(),
    setText(text) {
      const { length } = view.state.doc
      // Undo must not remove the first text.
      const annotations = Transaction.addToHistory.of(length > 0)
      view.dispatch({ changes: { from: 0, to: length, insert: text }, annotations })
    },
    setReadOnly: (isReadOnly) => view.dispatch({ effects: readOnly.reconfigure(EditorState.readOnly.of(isReadOnly)) }),
    destroy: () => view.destroy(),
  }
}
