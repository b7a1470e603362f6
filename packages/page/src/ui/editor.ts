import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'

/** A text editor. */
export interface Editor {
  text(): string
  setText(text: string): void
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
  const view = new EditorView({
    parent,
    extensions: [
      lineNumbers(),
      history(),
      EditorView.lineWrapping,
      extensions,
      syntaxHighlighting(colours),
      theme,
      keymap.of([{ key: 'Mod-Enter', run: () => (onSubmit(), true) }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': label }),
    ],
  })
  return {
    text: () => view.state.doc.toString(),
    setText: (text) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } }),
    destroy: () => view.destroy(),
  }
}
