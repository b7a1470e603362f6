import { yaml } from '@codemirror/lang-yaml'
import { EditorView } from '@codemirror/view'
import { effect } from '@preact/signals'
import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { createEditor } from '../ui/editor.ts'
import type { Draft } from './draft.ts'

interface YamlEditorProps {
  readonly draft: Draft
  readonly label: string
  readonly hidden: boolean
  readonly onSubmit: () => void
}

/** Edits a draft's text. It is read-only while a read or an action is due, whose result would replace what the user types meanwhile. */
export function YamlEditor({ draft, label, hidden, onSubmit }: YamlEditorProps): JSX.Element {
  const host = useRef<HTMLDivElement>(null)
  const submit = useRef(onSubmit)
  submit.current = onSubmit
  useLayoutEffect(() => {
    const onChange = EditorView.updateListener.of(({ docChanged, state }) => {
      if (docChanged) draft.edit(state.doc.toString())
    })
    const editor = createEditor(host.current!, label, () => submit.current(), [yaml(), onChange])
    const stops = [
      effect(() => {
        if (draft.text.value !== editor.text()) editor.setText(draft.text.value)
      }),
      effect(() => editor.setReadOnly(draft.isBusy || !draft.isLoaded)),
    ]
    return () => {
      for (const stop of stops) stop()
      editor.destroy()
    }
  }, [draft])
  return <div ref={host} class="editor" hidden={hidden} />
}
