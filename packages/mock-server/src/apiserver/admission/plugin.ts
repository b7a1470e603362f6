import type { GroupResource, KubeObject, StatusError } from '@freshread/core'
import { newForbidden } from '@freshread/core/apiserver'
import type { RequestScope } from '../request/scope.ts'
import type { Operation, Write } from './attributes.ts'
import type { Reinvocation } from './reinvocation.ts'

/** A write on its way through admission. */
export interface AdmissionWrite extends Write {
  readonly scope: RequestScope
  /** What is to be stored; undefined for a deletion. Plugins change it, or put another in its place. */
  object: KubeObject | undefined
  /** Made by the first plugin that may have to ask somebody again. */
  reinvocation?: Reinvocation
}

/** One step of admission (`apiserver: pkg/admission: MutationInterface, ValidationInterface`). */
export interface AdmissionPlugin {
  /** Resources it deals with: `pods`, `ingresses.networking.k8s.io`. Default: all. */
  readonly resources?: readonly string[]
  /** Subresources that it deals with, `''` for objects themselves. Default: all. */
  readonly subresources?: readonly string[]
  /** Default: all. */
  readonly operations?: readonly Operation[]
  /** Changes what is to be written, or throws. */
  readonly admit?: (write: AdmissionWrite) => void | Promise<void>
  /** Throws for a write that is valid, and still not to be. */
  readonly validate?: (write: AdmissionWrite) => void | Promise<void>
}

/** A resource as {@link AdmissionPlugin.resources} has it. */
export function resourceId({ group, resource }: GroupResource): string {
  return group === '' ? resource : `${resource}.${group}`
}

export function subresourceOf({ scope }: Pick<AdmissionWrite, 'scope'>): string {
  return scope.subresource?.name ?? ''
}

/** What admission answers when it refuses (`apiserver: pkg/admission: NewForbidden`). */
export function refusal({ scope, object, current }: AdmissionWrite, text: string): StatusError {
  const { name, generateName } = (object ?? current)?.metadata ?? {}
  return newForbidden(scope.resource, scope.name || name || generateName || 'Unknown', text)
}
