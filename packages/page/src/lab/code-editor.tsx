import { javascriptLanguage } from '@codemirror/lang-javascript'
import { EditorView } from '@codemirror/view'
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { createEditor, type Editor } from '../ui/editor.ts'

/** A code editor whose content follows the `text` prop. */
export function CodeEditor({
  label,
  hint,
  text,
  onChange,
  onSubmit,
}: {
  readonly label: string
  readonly hint: string
  readonly text: string
  readonly onChange: (text: string) => void
  readonly onSubmit: () => void
}): JSX.Element {
  const parent = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor>(undefined)
  const latest = useRef({ text, onChange, onSubmit })
  latest.current = { text, onChange, onSubmit }
  useEffect(() => {
    const instance = createEditor(parent.current!, label, () => latest.current.onSubmit(), [
      // `javascript()` would also bundle completions, which this editor does not offer.
      javascriptLanguage,
      EditorView.updateListener.of(({ docChanged, state }) => {
        const changed = state.doc.toString()
        if (docChanged && changed !== latest.current.text) latest.current.onChange(changed)
      }),
    ])
    editor.current = instance
    return () => instance.destroy()
  }, [label])
  useEffect(() => {
    if (editor.current!.text() !== text) editor.current!.setText(text)
  }, [text])
  return (
    <div>
      <h2>{label}</h2>
      <div class="editor" ref={parent} />
      <p class="weak">{hint}</p>
    </div>
  )
}
