import { useSignal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { usePage } from '../page.ts'
import { useReloaded } from '../ui/use-reloaded.ts'
import { deletionQuestion, explainAbsence, explainTermination } from './deletion.ts'
import { DiffView } from './diff-view.tsx'
import type { Draft } from './draft.ts'
import { ObjectEvents } from './object-events.tsx'
import { PodLog } from './pod-log.tsx'
import { isReplaced } from './replacement.ts'
import { YamlEditor } from './yaml-editor.tsx'
import './objects.css'

interface ManifestProps {
  /** Use the draft's `id` as the element's key. */
  readonly draft: Draft
  /** Asks the panel to show another draft, or none, if it still shows `draft`. */
  readonly onReplace: (next: Draft | undefined) => void
  /** The Logs view of an object that owns pods. A pod shows its own log. */
  readonly logs?: JSX.Element | undefined
  readonly initialView?: 'YAML' | 'Logs'
  /** Shown below the heading. */
  readonly children?: ComponentChildren
}

/** An object's YAML, Events and logs. Edits are ordinary requests: they are journaled, and faults apply. */
export function Manifest({ draft, onReplace, logs, initialView = 'YAML', children }: ManifestProps): JSX.Element {
  const { live } = usePage()
  const info = live.info.value!
  const { resource, object } = draft
  const original = draft.original.value
  const outcome = draft.outcome.value
  const progress = draft.progress.value
  const { isBusy, isLoaded } = draft
  // It starts again with each `original`, so that it is never the older of the two.
  const { value: stored } = useReloaded(() => draft.findStored(), [original])
  const view = useSignal<string>(initialView)
  const logView = object && resource.name === 'pods' ? <PodLog pod={object} /> : logs
  const views = logView ? ['YAML', 'Events', 'Logs'] : ['YAML', 'Events']
  const title = object?.name ?? draft.label
  const [opened, current] = [original?.metadata, stored?.metadata]
  const isGone = stored === null || Boolean(original && stored && isReplaced(original, stored))
  const hasChanged = !isGone && opened && current && current.resourceVersion !== opened.resourceVersion
  const latest = stored ?? original
  const isNew = !object || (isLoaded && stored === null)
  // The first read can fail, as during an outage.
  useEffect(() => void (stored !== undefined && !draft.isLoaded && draft.reload()), [stored])

  const submit = async (): Promise<void> => {
    if (!isLoaded) return
    if (!isNew) return draft.save()
    const created = await draft.create()
    if (created) onReplace(created)
  }
  const reload = async (): Promise<void> => {
    if (!draft.isUnsaved || confirm(`Discard your unsaved text for ${draft.label}?`)) await draft.reload()
  }
  const remove = async (): Promise<void> => {
    const loss = draft.isUnsaved ? ' Your unsaved text is discarded.' : ''
    if (confirm(deletionQuestion(resource.name, draft.label, info) + loss) && (await draft.delete()))
      onReplace(undefined)
  }

  return (
    <article class="exchange manifest" aria-label={title} aria-busy={isBusy}>
      <header>
        <h2>{title}</h2>
        {progress && (
          <span class="weak" role="progressbar" aria-label={progress}>
            {progress}
          </span>
        )}
        {view.value === 'YAML' && (
          <button type="button" class="primary" title="Ctrl+Enter" disabled={!isLoaded} onClick={submit}>
            {isNew ? 'Create' : 'Apply'}
          </button>
        )}
        <button type="button" title={object && 'Reload from storage'} onClick={reload}>
          {object ? 'Reload' : 'Discard'}
        </button>
        {object && (
          <button type="button" disabled={!original || isGone || isBusy} onClick={remove}>
            Delete
          </button>
        )}
        <button type="button" aria-label="Close the object" onClick={() => onReplace(undefined)}>
          ×
        </button>
      </header>
      {children}
      {/* Only a new connection shows whether the server has restarted. */}
      {isGone && !isBusy && live.isConnected.value && (
        <p class="notice">
          {explainAbsence(stored !== null, draft.predatesRestart)}
          {stored ? ' Reload shows the new YAML.' : isNew && ' Create restores it from this YAML.'}
        </p>
      )}
      {latest?.metadata!.deletionTimestamp && stored !== null && (
        <p class="notice">{explainTermination(latest, info)}</p>
      )}
      <p role="status" class={outcome?.isBad ? 'bad' : 'weak'} tabIndex={outcome?.isBad ? 0 : undefined}>
        {(outcome?.isBad || !isGone) && outcome?.text}
      </p>
      {outcome?.diffs?.map((diff) => (
        <DiffView key={diff.field} diff={diff} />
      ))}
      {outcome?.conflict && (
        <button type="button" class="overwrite" onClick={() => draft.save(outcome.conflict)}>
          Overwrite these changes
        </button>
      )}
      {object && (
        <div class="views" role="group" aria-label="View">
          {views.map((name) => (
            <button key={name} type="button" aria-pressed={view.value === name} onClick={() => (view.value = name)}>
              {name}
            </button>
          ))}
        </div>
      )}
      <YamlEditor draft={draft} label={`${title} as YAML`} hidden={view.value !== 'YAML'} onSubmit={submit} />
      {latest && view.value === 'Events' && <ObjectEvents object={latest} />}
      {view.value === 'Logs' && logView}
      {hasChanged && !isBusy && !outcome?.conflict && view.value === 'YAML' && (
        <p class="weak">This object has changed since you opened it. Apply merges your edit with those changes.</p>
      )}
    </article>
  )
}
