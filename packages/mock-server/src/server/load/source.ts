import type { KubeObject } from '@freshread/core'
import { messageOf, stringifyJSON } from '@freshread/core/apiserver'
import { escapeLines, printWarning } from '../../lib/terminal.ts'
import { parseDocuments } from './documents.ts'
import { readFiles, RENDER_KUSTOMIZATION } from './files.ts'

/** A typed Kubernetes object, such as client-node's `V1Pod`. It may contain Dates. */
export interface TypedObject {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata?: object
}

/**
 * YAML or JSON text, an object, a List, a file's bytes, a Blob or File, or (in Node) the `file:` URL of a file, a directory or a glob.
 * A string is always text, never a path.
 *
 * A file can hold several documents. Its encoding must be UTF-8, or UTF-16 with a byte order mark. A directory is searched
 * recursively for `.yaml`, `.yml`, `.json`, `.jsonl` and `.ndjson` files. The search skips hidden entries, `node_modules`
 * and symlinked subdirectories.
 */
export type LoadSource = string | KubeObject | TypedObject | URL | Blob | Uint8Array

/** The input of `load`: one {@link LoadSource} or an array of them. */
export type LoadInput = LoadSource | readonly LoadSource[]

/** An object to load. */
export interface Entry {
  readonly object: KubeObject
  readonly file: string | undefined
  /** Problems found while parsing the document that contains the object. */
  readonly warnings: readonly string[]
}

/** How `load` reports problems that do not prevent loading. */
export interface WarningOptions {
  /** Turns warnings, such as those about unknown or duplicate fields, into errors. Default false. */
  readonly strict?: boolean
  /** Receives each warning. Default: `console.warn`, with control characters escaped. */
  readonly onWarning?: (message: string) => void
}

/** Reads all objects of the input. Throws one TypeError that lists everything that is unreadable. */
export async function readEntries(
  input: unknown,
  { strict, onWarning = printWarning }: WarningOptions = {},
): Promise<Entry[]> {
  const reader = new SourceReader()
  for (const source of [input].flat()) await reader.read(source)
  for (const file of reader.emptyFiles) {
    if (strict === true) reader.problems.push(`${file} is empty`)
    else onWarning(`load: ${file} is empty`)
  }
  if (reader.problems.length === 0) return reader.entries
  const lines = [...reader.problems.map((problem) => `load: ${problem}`), 'Nothing was loaded.']
  throw new TypeError(escapeLines(lines.join('\n')))
}

// Check for properties instead of using `instanceof`, because jsdom has its own URL and Blob classes.
const isUrl = (source: unknown): source is URL => typeof (source as URL | undefined)?.href === 'string'
const isBlob = (source: unknown): source is Blob => typeof (source as Blob | undefined)?.text === 'function'

/** Where a value was found. */
interface Location {
  readonly file?: string | undefined
  /** The value's position in the input, such as `['document 2', 'item 1']`. */
  readonly position: readonly string[]
}

class SourceReader {
  readonly entries: Entry[] = []
  readonly problems: string[] = []
  readonly emptyFiles: string[] = []
  /** The current document's warnings, which are attached to its first object. */
  #warnings: readonly string[] = []

  async read(source: unknown): Promise<void> {
    try {
      if (isUrl(source)) {
        for (const { bytes, name } of await readFiles(source)) this.#addText(bytes, name)
      } else if (isBlob(source)) {
        this.#addText(new Uint8Array(await source.arrayBuffer()), 'name' in source ? String(source.name) : 'a Blob')
      } else if (ArrayBuffer.isView(source)) this.#addText(source as Uint8Array, 'a Uint8Array')
      else if (typeof source === 'string') this.#addText(source, undefined)
      else if (Array.isArray(source)) for (const item of source) await this.read(item)
      else this.#addValue(source, { position: [] })
    } catch (error) {
      this.problems.push(messageOf(error))
    }
  }

  #addText(text: string | Uint8Array, file: string | undefined): void {
    if (file !== undefined && text.length === 0) this.emptyFiles.push(file)
    try {
      const documents = parseDocuments(text, 'manifest')
      for (const [index, { value, duplicates }] of documents.entries()) {
        this.#warnings = duplicates
        if (value !== null)
          this.#addValue(value, { file, position: documents.length > 1 ? [`document ${index + 1}`] : [] })
      }
    } catch (error) {
      this.#report({ file, position: [] }, messageOf(error))
    }
  }

  #addValue(value: unknown, { file, position }: Location): void {
    const items = itemsOf(value)
    if (items !== undefined) {
      items.forEach((item, index) => this.#addValue(item, { file, position: [...position, `item ${index + 1}`] }))
      return
    }
    const problem = problemOf(value, file === undefined)
    if (problem === undefined) this.entries.push({ object: value as KubeObject, file, warnings: this.#warnings })
    else this.#report({ file, position }, problem)
    this.#warnings = []
  }

  #report({ file, position }: Location, problem: string): void {
    this.problems.push([file, position.join(', '), problem].filter(Boolean).join(': '))
  }
}

/** The items of an array, a List or a typed list such as PodList. */
function itemsOf(value: unknown): readonly unknown[] | undefined {
  if (Array.isArray(value)) return value
  const { apiVersion, kind, items = kind === 'List' ? null : undefined } = Object(value) as Record<string, unknown>
  if (typeof kind !== 'string' || !kind.endsWith('List') || !(items === null || Array.isArray(items))) return undefined
  const itemKind = kind.slice(0, -'List'.length) || undefined
  return (items ?? []).map((item: object) => ({ apiVersion, kind: itemKind, ...item }))
}

/**
 * Returns the reason why a value cannot be loaded as a Kubernetes object, or `undefined` if there is none.
 *
 * @param mayQuote whether the message may quote the value. False for files, which may contain secrets
 */
function problemOf(value: unknown, mayQuote: boolean): string | undefined {
  if (typeof value !== 'object' || value === null) {
    if (!mayQuote) return `expected a Kubernetes object, got ${value === null ? 'null' : `a ${typeof value}`}`
    const remedy = typeof value === 'string' ? '; to load a file, pass new URL(path, import.meta.url)' : ''
    return `expected YAML, objects or files, got ${String(value).slice(0, 100)}${remedy}`
  }
  if (typeof (value as Partial<PromiseLike<unknown>>).then === 'function') return 'got a promise; await it first'
  const { apiVersion, kind } = value as TypedObject
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') {
    return `an object needs apiVersion and kind${mayQuote ? `: ${stringifyJSON(value).slice(0, 100)}` : ''}`
  }
  return apiVersion.startsWith('kustomize.config.k8s.io/')
    ? `this is a kustomization; ${RENDER_KUSTOMIZATION}`
    : undefined
}
