import type { GroupResource, KubeObject, StatusError } from '@freshread/core'
import { newForbidden } from '@freshread/core/apiserver'
import type { RequestScope } from '../request/scope.ts'
import type { Operation, Write } from './attributes.ts'
import type { Reinvocation } from './reinvocation.ts'

/** A write that is passing through the admission chain. */
export interface AdmissionWrite extends Write {
  readonly scope: RequestScope
  /** The object to store; undefined for a delete. Mutating plugins modify or replace it. */
  object: KubeObject | undefined
  /** Tracks whether a second mutating pass is needed. The first plugin that supports reinvocation creates it. */
  reinvocation?: Reinvocation
}

/** One step of admission (`apiserver: pkg/admission: MutationInterface, ValidationInterface`). */
export interface AdmissionPlugin {
  /** The resources that the plugin handles, such as `pods` or `ingresses.networking.k8s.io`. Default: all. */
  readonly resources?: readonly string[]
  /** The subresources that the plugin handles; `''` is the main resource. Default: all. */
  readonly subresources?: readonly string[]
  /** The operations that the plugin handles. Default: all. */
  readonly operations?: readonly Operation[]
  /** The mutating phase. Modifies the object, or throws to deny the request. */
  readonly admit?: (write: AdmissionWrite) => void | Promise<void>
  /** The validating phase. Throws to deny the request. */
  readonly validate?: (write: AdmissionWrite) => void | Promise<void>
}

/** Formats a resource as in {@link AdmissionPlugin.resources}. */
export function resourceId({ group, resource }: GroupResource): string {
  return group === '' ? resource : `${resource}.${group}`
}

export function subresourceOf({ scope }: Pick<AdmissionWrite, 'scope'>): string {
  return scope.subresource?.name ?? ''
}

/** The 403 error with which a plugin denies a request (`apiserver: pkg/admission: NewForbidden`). */
export function refusal({ scope, object, current }: AdmissionWrite, text: string): StatusError {
  const { name, generateName } = (object ?? current)?.metadata ?? {}
  return newForbidden(scope.resource, scope.name || name || generateName || 'Unknown', text)
}
