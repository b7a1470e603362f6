import { useSignal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { ensureOk } from '../cluster.ts'
import { usePage } from '../page.ts'
import { createEditor, type Editor } from '../ui/editor.ts'
import { ObjectEvents } from './object-events.tsx'
import { PodLog } from './pod-log.tsx'
import { pathOf, type ListedResource, type Named } from './resources.ts'

const YAML = 'application/yaml'

/** An object's YAML, Events and logs. Edits are ordinary requests: they are journaled, and faults apply. */
export function Manifest({
  resource,
  object,
  onClose,
  onCreated,
  logs,
  initialView = 'YAML',
  children,
}: {
  readonly resource: ListedResource
  /** The object to show, or `undefined` to create one. */
  readonly object: Named | undefined
  readonly onClose: () => void
  readonly onCreated?: (created: Named) => void
  /** The Logs view of an object that owns pods. A pod shows its own log. */
  readonly logs?: JSX.Element | undefined
  readonly initialView?: 'YAML' | 'Logs'
  /** Shown below the heading. */
  readonly children?: ComponentChildren
}): JSX.Element {
  const { cluster } = usePage()
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor>(undefined)
  const outcome = useSignal<{ readonly text: string; readonly isBad: boolean } | undefined>(undefined)
  const view = useSignal<string>(initialView)
  const logView =
    object && resource.name === 'pods' ? <PodLog path={pathOf(resource, object.namespace, object.name)} /> : logs
  const views = logView ? ['YAML', 'Events', 'Logs'] : ['YAML', 'Events']
  const title = object?.name ?? `New ${resource.kind}`

  const run = async (action: () => Promise<string>): Promise<void> => {
    try {
      outcome.value = { text: await action(), isBad: false }
    } catch (error) {
      outcome.value = { text: (error as Error).message, isBad: true }
    }
  }
  const read = async (): Promise<string> => {
    if (object === undefined) return draftOf(resource)
    const path = pathOf(resource, object.namespace, object.name)
    // Error messages are parsed only from JSON, so repeat a failed read in that format.
    const response = await cluster.unseen(path, { headers: { accept: YAML } }).catch(() => cluster.unseen(path))
    return withoutManagedFields(await response.text())
  }
  const load = (): Promise<void> =>
    run(async () => {
      editor.current!.setText(await read())
      return ''
    })
  useEffect(() => {
    const instance = (editor.current = createEditor(host.current!, `${title} as YAML`, () => void apply()))
    void load()
    return () => instance.destroy()
  }, [])

  const send = async (method: string, path: string, body?: string): Promise<string> => {
    const headers = { accept: YAML, 'content-type': YAML }
    return (await ensureOk(cluster.fetch(path, { method, headers, ...(body !== undefined && { body }) }))).text()
  }
  const apply = (): Promise<void> =>
    run(async () => {
      const text = editor.current!.text()
      if (object === undefined) {
        const written = await send('POST', pathOf(resource, namespaceIn(text)), text)
        onCreated?.({
          namespace: resource.isNamespaced ? namespaceIn(written) : '',
          name: metadataIn(written, 'name')!,
        })
        return ''
      }
      const written = await send('PUT', pathOf(resource, object.namespace, object.name), text)
      editor.current!.setText(withoutManagedFields(written))
      return `Stored as version ${metadataIn(written, 'resourceVersion')}`
    })
  const remove = (): Promise<void> =>
    run(async () => {
      await send('DELETE', pathOf(resource, object!.namespace, object!.name))
      onClose()
      return ''
    })

  return (
    <article class="exchange manifest" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {view.value === 'YAML' && (
          <>
            <button type="button" class="primary" title="Ctrl+Enter" onClick={apply}>
              {object === undefined ? 'Create' : 'Apply'}
            </button>
            {object !== undefined && (
              <button type="button" title="Reload from storage" onClick={load}>
                Reload
              </button>
            )}
          </>
        )}
        {object !== undefined && (
          <button type="button" onClick={remove}>
            Delete
          </button>
        )}
        <button type="button" aria-label="Close the object" onClick={onClose}>
          ×
        </button>
      </header>
      {children}
      <p role="status" class={outcome.value?.isBad ? 'bad' : 'weak'}>
        {outcome.value?.text}
      </p>
      {object && (
        <div class="views" role="group" aria-label="View">
          {views.map((name) => (
            <button key={name} type="button" aria-pressed={view.value === name} onClick={() => (view.value = name)}>
              {name}
            </button>
          ))}
        </div>
      )}
      <div ref={host} class="editor" hidden={view.value !== 'YAML'} />
      {object && view.value === 'Events' && <ObjectEvents kind={resource.kind} object={object} />}
      {view.value === 'Logs' && logView}
    </article>
  )
}

function draftOf({ apiVersion, kind, isNamespaced }: ListedResource): string {
  const namespace = isNamespaced ? '  namespace: default\n' : ''
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n${namespace}  name: example\n`
}

/** Removes `managedFields`, which would dominate the YAML. An update that omits the field leaves it unchanged. */
function withoutManagedFields(yaml: string): string {
  return yaml.replace(/^ {2}managedFields:\n(?: {2}- .*\n| {4,}.*\n)*/m, '')
}

/** Reads a metadata field from block-style YAML. */
function metadataIn(yaml: string, field: string): string | undefined {
  const [, metadata = ''] = /^metadata:\n((?: +.*\n?)*)/m.exec(yaml) ?? []
  return new RegExp(`^ {2}${field}: *["']?([^"'\\s]+)`, 'm').exec(metadata)?.[1]
}

function namespaceIn(yaml: string): string {
  return metadataIn(yaml, 'namespace') ?? 'default'
}
