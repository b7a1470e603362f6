import type { JSX } from 'preact'
import { unsaved, type Draft } from './draft.ts'

/** A button for each draft with unsaved text, including those whose object has no row. */
export function UnsavedDrafts({ onOpen }: { readonly onOpen: (draft: Draft) => void }): JSX.Element | null {
  if (unsaved.value.length === 0) return null
  return (
    <div class="unsaved" role="group" aria-label="Unsaved">
      <b>Unsaved:</b>
      {unsaved.value.map((draft) => (
        <button key={draft.id} type="button" onClick={() => onOpen(draft)}>
          {draft.label}
        </button>
      ))}
    </div>
  )
}
