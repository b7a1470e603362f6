import type { KubeObject } from '@freshread/core'
import { noteUpdate } from '../../patch/field-owners.ts'
import { managerOrUserAgent } from '../../patch/managed-fields/manager-name.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { decodeRequestObject } from '../verbs/decode.ts'
import { ensureNamespace, wipeSystemFields } from '../verbs/object-meta.ts'
import { writeOptions } from '../verbs/write-options.ts'

/**
 * Serves a POST of a review, such as a TokenReview. It decodes the body and responds with the result of `evaluate`.
 * Reviews are never stored.
 */
export async function review(
  scope: RequestScope,
  evaluate: (object: KubeObject) => Promise<KubeObject> | KubeObject,
): Promise<VerbResult> {
  const options = writeOptions(scope.query, 'CreateOptions')
  const object = decodeRequestObject(scope, options.fieldValidation)
  wipeSystemFields(object.metadata)
  ensureNamespace(object.metadata, scope.namespace)
  const manager = managerOrUserAgent(options.fieldManager, scope.request.headers['user-agent'])
  return { type: 'value', code: 201, object: await evaluate(noteUpdate(scope, undefined, object, manager)) }
}

/** Replaces any status that the request contained, and makes `status` the last field. */
export function withStatus(object: KubeObject, status: unknown): KubeObject {
  const { status: _status, ...rest } = object
  return { ...rest, status }
}
