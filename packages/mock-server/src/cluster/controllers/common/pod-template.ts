import { controllerReference } from '@freshread/client'
import { goMapJSON } from '../../../lib/go/text.ts'
import type { ApiObject, Deployment, Draft, Pod, PodSpec } from '../../framework/objects.ts'

export type PodTemplate = Deployment['spec']['template']

export type PodDraft = Draft<Pod> & {
  metadata: { labels: Record<string, string>; annotations: Record<string, string>; finalizers: string[] }
  spec: PodSpec
}

/**
 * Builds a pod from a template. The pod's spec, labels, annotations and finalizers are shallow copies that the caller
 * may change.
 */
export function podFromTemplate(owner: ApiObject, { metadata = {}, spec }: PodTemplate): PodDraft {
  return {
    metadata: {
      generateName: `${owner.metadata.name}-`,
      labels: { ...metadata.labels },
      annotations: { ...metadata.annotations },
      finalizers: [...(metadata.finalizers ?? [])],
      ownerReferences: [controllerReference(owner)],
    },
    spec: { ...spec! },
  }
}

/** The characters that replace the digits 0 to 9 in a hash, as in upstream's `SafeEncodeString`. */
const HASH_DIGITS = '456789bcdf'
const MAX_NAME_LENGTH = 253

/**
 * Returns the template's 32-bit FNV-1a hash in upstream's format. The value differs from a real cluster's, because
 * upstream hashes a dump of Go structs and this function hashes JSON.
 */
export function templateHash(template: PodTemplate, collisionCount = 0): string {
  let hash = 0x811c9dc5
  for (const character of goMapJSON([template, collisionCount]))
    hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193)
  return String(hash >>> 0).replace(/\d/g, (digit) => HASH_DIGITS.charAt(Number(digit)))
}

export function nameWithHash({ metadata }: ApiObject, hash: string): string {
  return `${metadata.name.slice(0, MAX_NAME_LENGTH - hash.length - 1)}-${hash}`
}
