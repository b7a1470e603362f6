/*
 * The API server fails a conversion whose result has more than 256 KiB of annotations, and with it every list. The
 * annotations that hold the values of other versions are therefore compressed into one, which is a stored format:
 *
 *     packed.conversion.freshread.dev/annotations: {"format":1,"gzip":"BASE64"}
 *
 * If they still do not fit, a write fails. A read omits them and marks the object with a label, which does not count
 * toward the limit. Writing the marked object back then fails instead of losing the values.
 */
import { parseJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { PACKED, SAVED_FIELDS, savedAnnotations, withAnnotations, withoutSavedFields } from '../webhooks/conversion.ts'
import { withValue } from './paths.ts'

const FORMAT = 1
const MAX_ANNOTATION_BYTES = 256 * 1024
/** Guards against a gzip bomb, because any client can write the annotation. No stored object is this large. */
const MAX_UNPACKED_BYTES = 4 * 2 ** 20
const INCOMPLETE = 'conversion.freshread.dev/incomplete'

function annotationsFit({ metadata }: KubeObject): boolean {
  const text = Object.entries(metadata?.annotations ?? {})
    .flat()
    .join('')
  return new TextEncoder().encode(text).length <= MAX_ANNOTATION_BYTES
}

/**
 * Compresses the conversion annotations if they exceed the size limit.
 * @throws Error if they still do not fit, and the object is in the storage version
 */
export async function packed(object: KubeObject, isStored: boolean): Promise<KubeObject> {
  const annotations = savedAnnotations(object)
  if (Object.keys(annotations).length === 0 || annotationsFit(object)) return object
  const rest = withoutSavedFields(object)
  const json = new Blob([JSON.stringify(annotations)])
  const bytes = await new Response(json.stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer()
  const gzip = new Uint8Array(bytes).toBase64()
  const result = withAnnotations(rest, { [PACKED]: JSON.stringify({ format: FORMAT, gzip }) })
  if (json.size <= MAX_UNPACKED_BYTES && annotationsFit(result)) return result
  if (!isStored) return withValue(rest, ['metadata', 'labels'], { ...rest.metadata?.labels, [INCOMPLETE]: 'true' })
  const [largest] = Object.entries(annotations).toSorted(([, a], [, b]) => String(b).length - String(a).length)[0]!
  throw new Error(
    `${largest} is too large for the 256 KiB of annotations, even compressed; shorten it, or give the storage version that field`,
  )
}

/**
 * Decompresses the conversion annotations.
 * @throws Error if a client writes back an object whose annotations were too large to include when it was read
 */
export async function unpacked(
  given: KubeObject,
  isStored: boolean,
  warn: (message: string) => void,
): Promise<KubeObject> {
  // An apply sends null for a map that it has emptied.
  const [labels, annotations] = [given.metadata?.labels ?? {}, given.metadata?.annotations ?? {}]
  if (INCOMPLETE in labels && !isStored) {
    throw new Error(
      'the values that this version lacks were too large for the 256 KiB of annotations; write the object in the ' +
        `storage version, or remove the label ${INCOMPLETE} to accept the loss`,
    )
  }
  const object = INCOMPLETE in labels ? withValue(given, ['metadata', 'labels', INCOMPLETE], undefined) : given
  if (!(PACKED in annotations)) return object
  const content = await decompress(annotations[PACKED]!).catch(() => {
    warn(`the annotation ${PACKED} is damaged or has a newer format, so its values are dropped`)
  })
  return withAnnotations(object, { ...content, ...savedAnnotations(object), [PACKED]: undefined })
}

async function decompress(text: string): Promise<Record<string, string>> {
  const { format, gzip } = parseJSON(text) as { format: unknown; gzip: string }
  if (format !== FORMAT) throw new Error('unknown format')
  const bytes = Uint8Array.fromBase64(gzip)
  let size = 0
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      size += chunk.byteLength
      if (size > MAX_UNPACKED_BYTES) throw new Error('too large')
      controller.enqueue(chunk)
    },
  })
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')).pipeThrough(limit)
  const entries = Object.entries((await new Response(stream).json()) as Record<string, string>)
  // Check the annotation keys, because an invalid key would make the API server fail the read.
  const isValid = (key: string): boolean =>
    key.includes(SAVED_FIELDS) &&
    /^([a-z\d]([-a-z\d]{0,61}[a-z\d])?\.){3}dev\/[a-zA-Z\d]([-\w.]{0,61}[a-zA-Z\d])?$/.test(key)
  if (!entries.every(([key, value]) => isValid(key) && typeof value === 'string')) throw new Error('invalid annotation')
  return Object.fromEntries(entries)
}
