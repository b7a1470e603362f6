import type { KubeObject } from '../protocol/kube-types.ts'

/** An object to apply, as it was given. */
export interface Manifest {
  readonly object: KubeObject
  /** What is sent: text stays as it is, for the server to read by its own rules. */
  readonly body: unknown
  /** Where it stood, from 1. */
  readonly position: number
}

/** Readings of YAML 1.1 that Kubernetes does not know: `12:30` and `2001-01-01` stay strings. */
const NOT_IN_GO = /timestamp|time/i

/** Reads YAML or JSON text (several documents too), objects and Lists. Throws a TypeError naming what is none. */
export async function readManifests(input: unknown): Promise<Manifest[]> {
  const documents = typeof input === 'string' ? await readText(input) : [input].flat().map((value) => ({ value }))
  return documents
    .flatMap((document, i) => flatten(document.value, i + 1, 'text' in document ? document.text : undefined))
    .map((manifest, i) => ({ ...manifest, position: i + 1 }))
}

async function readText(text: string): Promise<{ readonly value: unknown; readonly text: string }[]> {
  // Loaded when there is YAML to read: most who use this package have none.
  const { parseAllDocuments } = await import('yaml')
  const documents = parseAllDocuments(text, {
    version: '1.1',
    customTags: (tags) =>
      tags.filter((tag) => typeof tag === 'string' || !NOT_IN_GO.test(`${tag.tag} ${String(tag.format ?? '')}`)),
  })
  return [documents].flat().flatMap((document, i) => {
    const [error] = document.errors
    if (error) throw new TypeError(`apply: document ${i + 1}: ${error.message}`, { cause: error })
    const value: unknown = document.toJS()
    const [from, , to] = document.range
    return value === null || value === undefined ? [] : [{ value, text: text.slice(from, to) }]
  })
}

function flatten(value: unknown, document: number, text?: string): Omit<Manifest, 'position'>[] {
  const object = value as KubeObject & { readonly items?: unknown }
  if (Array.isArray(object?.items) && object.kind?.endsWith('List')) {
    return object.items.flatMap((item: unknown) => flatten(item, document))
  }
  for (const [name, is] of [
    ['apiVersion', object?.apiVersion],
    ['kind', object?.kind],
    ['metadata.name', object?.metadata?.name],
  ]) {
    if (typeof is !== 'string' || !is) {
      const shown = typeof value === 'object' ? JSON.stringify(value) : String(value)
      throw new TypeError(`apply: document ${document}: ${name} is missing: ${shown.slice(0, 100)}`)
    }
  }
  return [{ object, body: text ?? object }]
}
