import { parseJSON, stringifyJSON, readDocuments, YAMLSyntaxError } from '@freshread/core/apiserver'
import type { KubeObject } from '@freshread/core'

/** An object of any type, such as `V1Pod` of `@kubernetes/client-node`, which has Dates. */
export interface TypedObject {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata?: object
}

/**
 * One thing that can be loaded: YAML or JSON text (several documents too), an object (a List too), or a file: a `file:`
 * URL in Node, a Blob or File anywhere.
 */
export type LoadSource = string | KubeObject | TypedObject | URL | Blob

/** What `load` takes: a {@link LoadSource} or a list of them. */
export type LoadInput = LoadSource | readonly LoadSource[]

/** The objects that a source holds. Throws a TypeError where it holds something else. */
export async function readSource(source: unknown): Promise<KubeObject[]> {
  if (isUrl(source)) return readText(textOf(await readFileUrl(source)), source.href)
  if (isBlob(source)) {
    const bytes = new Uint8Array(await source.arrayBuffer())
    return readText(textOf(bytes), 'name' in source ? String(source.name) : 'a Blob')
  }
  return flatten(source)
}

// By what they have, not by their class: a test's environment (jsdom) brings a second URL and a second Blob.
const isUrl = (source: unknown): source is URL => typeof (source as URL | undefined)?.href === 'string'
const isBlob = (source: unknown): source is Blob => typeof (source as Blob | undefined)?.text === 'function'

/** The part of Node that reads files. */
interface FileReader {
  readFile(file: URL): Promise<Uint8Array>
}

/** Asked for at run time, so that bundlers for browsers find nothing of Node's to resolve. */
async function readFileUrl(url: URL): Promise<Uint8Array> {
  if (url.protocol !== 'file:') {
    // What Vite makes of `new URL(path, import.meta.url)` for a page, and for tests in jsdom.
    const instead = "give the text, which Vite has by import text from './file.yaml?raw'"
    throw new TypeError(`load: of URLs only file: can be read, got ${url.href}; ${instead}`)
  }
  const { process } = globalThis as { process?: { getBuiltinModule?: (name: string) => unknown } }
  const files = process?.getBuiltinModule?.('node:fs/promises') as FileReader | undefined
  if (files === undefined) throw new TypeError(`load: file: URLs can only be read in Node, got ${url.href}`)
  try {
    return await files.readFile(url)
  } catch (cause) {
    throw new TypeError(`load: cannot read ${url.href}: ${(cause as Error).message}`, { cause })
  }
}

const decoder = new TextDecoder('utf-8', { fatal: true })

/** The text of a file. Bytes that are no UTF-8 stay: who reads YAML knows UTF-16, and what is wrong with others. */
function textOf(bytes: Uint8Array): string | Uint8Array {
  try {
    return decoder.decode(bytes)
  } catch {
    return bytes
  }
}

/** @param file where the text is from, for errors: they tell nothing of what else is in it */
function readText(text: string | Uint8Array, file?: string): KubeObject[] {
  const from = file === undefined ? '' : `${file}: `
  return readValues(text, from).flatMap((value) => {
    if (file !== undefined && typeof value !== 'object') throw new TypeError(`load: ${from}it holds no objects`)
    if (typeof value === 'string') {
      throw new TypeError(`load: no object: ${value.slice(0, 100)}; a file is given as new URL(path, import.meta.url)`)
    }
    return value === null ? [] : flatten(value, from)
  })
}

/** Between two documents of JSON: within one, no bracket follows another like this. */
const NEXT_JSON = /(?<=\})[^\S\n]*\n\s*(?=\{)/

function readValues(text: string | Uint8Array, from: string): readonly unknown[] {
  // As kubectl does; a large dump is read many times faster than it would be as YAML, which JSON is, too.
  if (typeof text === 'string' && /^\s*[{[]/.test(text)) {
    try {
      return text.split(NEXT_JSON).map(parseJSON)
    } catch {
      // YAML in its flow style.
    }
  }
  try {
    return Array.from(readDocuments(text), ({ value }) => value)
  } catch (error) {
    if (!(error instanceof YAMLSyntaxError)) throw error
    const message = from === '' ? error.message : error.message.replace(/ `.*`|(?<=map key)( of type)?: .*/s, '')
    throw new TypeError(`load: ${from}${message}`, { cause: error })
  }
}

/** @param from where the input is from, when that is a file */
function flatten(input: unknown, from = ''): KubeObject[] {
  if (Array.isArray(input)) return input.flatMap((entry: unknown) => flatten(entry, from))
  if (typeof input === 'string') return readText(input)
  if (typeof input !== 'object' || input === null)
    throw new TypeError(
      `load: ${from}expected YAML, objects or files, got ${from === '' ? String(input) : typeof input}`,
    )
  const object = input as KubeObject & { readonly items?: unknown }
  const { items = object.kind === 'List' ? null : undefined } = object
  if ((Array.isArray(items) || items === null) && object.kind?.endsWith('List') === true) {
    const kind = object.kind === 'List' ? undefined : object.kind.slice(0, -'List'.length)
    return (items ?? []).flatMap((item: unknown) =>
      flatten({ apiVersion: object.apiVersion, kind, ...(item as object) }, from),
    )
  }
  if (typeof object.apiVersion !== 'string' || typeof object.kind !== 'string') {
    const excerpt = from === '' ? `: ${stringifyJSON(object).slice(0, 100)}` : ''
    throw new TypeError(`load: ${from}an object needs apiVersion and kind${excerpt}`)
  }
  return [object]
}
