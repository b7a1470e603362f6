import { StatusError, type KubeObject, type StoredObject } from '@freshread/core'
import {
  aggregateMessage,
  copyJSON,
  goQuote,
  interpretGetError,
  interpretUpdateError,
  newBadRequest,
  newConflict,
  newInvalid,
  notSupported,
  required,
  type FieldError,
} from '@freshread/core/apiserver'
import { noteUpdate } from '../../patch/field-owners.ts'
import { managerOrUserAgent } from '../../patch/managed-fields/manager-name.ts'
import { keyOf } from '../../resources/storage-key.ts'
import { dropInitContainerAnnotations } from '../../registry/disabled-fields.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { checked, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { asKind, createdStatus } from '../verbs/as-kind.ts'
import { decodeRequestObject } from '../verbs/decode.ts'
import { dryUpdate } from '../verbs/dry-run.ts'
import { admitPosted, validatePosted } from '../../admission/chain.ts'
import { ensureNamespace } from '../verbs/object-meta.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { writeOptions } from '../verbs/write-options.ts'
import { annotationsOf, labelsOf, validateAnnotations, validateLabels } from '../../metadata/labels.ts'
import { validatePodAnnotations, validatePodAnnotationsUpdate } from '../../registry/validation/pod-annotations.ts'
import { specOf } from '../../registry/common.ts'
import { statusMetadata } from '../verbs/delete-object.ts'

interface Binding extends KubeObject {
  readonly target?: { readonly kind?: string; readonly name?: string }
}

/** Assigns a pod to a node, as a scheduler does (`pkg/registry/core/pod/storage: BindingREST`). */
export async function createBinding(scope: RequestScope): Promise<VerbResult> {
  const bindingScope = asKind(scope, '', 'v1', 'Binding')
  const options = writeOptions(scope.query, 'CreateOptions')
  const given = decodeRequestObject(bindingScope, options.fieldValidation)
  ensureNamespace(given.metadata, scope.namespace)
  const manager = managerOrUserAgent(options.fieldManager, scope.request.headers['user-agent'])
  const noted = noteUpdate(bindingScope, undefined, given, manager)
  const binding: Binding = await admitPosted(scope, bindingScope.resource, noted, options.dryRun)
  const { name = '' } = binding.metadata
  if (scope.subresource !== undefined && name !== scope.name) {
    throw newBadRequest('name in URL does not match name in Binding object')
  }
  const errors = validateBinding(binding)
  // Like upstream, throw a plain error rather than an Invalid status, so the client gets a 500 with the messages.
  if (errors.length > 0) throw new Error(aggregateMessage(errors.map((error) => error.message)))
  await validatePosted(scope, bindingScope.resource, binding, options.dryRun)
  return createdStatus(statusMetadata(scope, await assignPod(scope, name, binding, options.dryRun)))
}

function validateBinding(binding: Binding): FieldError[] {
  const { target = {} } = binding
  const errors: FieldError[] = []
  if (target.kind !== undefined && target.kind !== '' && target.kind !== 'Node') {
    errors.push(notSupported('target.kind', target.kind, ['Node', '<empty>']))
  }
  const { name = '' } = target
  return [
    ...errors,
    ...(name === '' ? [required('target.name', '')] : checked('target.name', name, isDNSSubdomain)),
    ...validateAnnotations('metadata.annotations', annotationsOf(binding)),
    ...validateLabels('metadata.labels', labelsOf(binding)),
  ]
}

async function assignPod(scope: RequestScope, name: string, binding: Binding, dryRun: boolean): Promise<KubeObject> {
  const { host } = scope
  const pods = host.registry.find('', 'v1', 'pods')!
  const storage = host.storageOf(pods)
  const key = keyOf(pods, scope.namespace, name)
  const { uid, resourceVersion } = binding.metadata
  const update = {
    preconditions: { uid: uid || undefined, resourceVersion: resourceVersion || undefined },
    signal: scope.signal,
    tryUpdate: (current: StoredObject | undefined): { readonly object: KubeObject } => ({
      object: bound(copyJSON(current!.object), binding, timestamp(host.clock)),
    }),
  }
  try {
    if (dryRun) return await dryUpdate(storage, key, update)
    const { object } = await storage.guaranteedUpdate(key, update)
    await host.afterWrite(pods, object, false)
    return object
  } catch (error) {
    const interpreted = interpretUpdateError(interpretGetError(error, pods, name), pods, name)
    if (interpreted instanceof StatusError) throw interpreted
    throw newConflict({ group: '', resource: 'pods/binding' }, name, interpreted as Error)
  }
}

interface Condition {
  readonly type: string
  readonly status: string
}

function bound(pod: KubeObject, binding: Binding, now: string): KubeObject {
  const { metadata } = pod
  const spec = pod['spec'] as { nodeName?: string; schedulingGates?: readonly unknown[] }
  if (metadata.deletionTimestamp != null) {
    throw new Error(`pod ${metadata.name!} is being deleted, cannot be assigned to a host`)
  }
  if (spec.nodeName) throw new Error(`pod ${metadata.name!} is already assigned to node ${goQuote(spec.nodeName)}`)
  if (spec.schedulingGates?.length) throw new Error(`pod ${metadata.name!} has non-empty .spec.schedulingGates`)
  spec.nodeName = binding.target!.name!
  const { annotations, labels } = binding.metadata
  if (annotations !== undefined) addAnnotations(pod, annotations)
  dropInitContainerAnnotations(pod)
  if (labels !== undefined) metadata.labels = { ...metadata.labels, ...labels }
  const status = (pod['status'] ??= {}) as { conditions?: Condition[]; nominatedNodeName?: string }
  delete status.nominatedNodeName
  setCondition(status, { type: 'PodScheduled', status: 'True' }, now)
  return pod
}

function addAnnotations(pod: KubeObject, added: Readonly<Record<string, string>>): void {
  const before = annotationsOf(pod)
  const all = (pod.metadata.annotations = { ...before, ...added })
  const path = 'metadata.annotations'
  const errors = [
    ...validatePodAnnotationsUpdate(all, before),
    ...validatePodAnnotations(path, all, specOf(pod)),
    // Both sets of keys are valid, so only the total size can fail.
    ...validateAnnotations(path, all),
  ]
  if (errors.length > 0) throw newInvalid({ group: '', kind: 'Binding' }, '', errors)
}

/** Sets a pod condition. `lastTransitionTime` changes only if the status does (`pkg/api/pod: UpdatePodCondition`). */
export function setCondition(
  status: { conditions?: Condition[] },
  condition: Condition & { readonly reason?: string; readonly message?: string },
  now: string,
): void {
  const conditions = (status.conditions ??= [])
  const index = conditions.findIndex(({ type }) => type === condition.type)
  const before = conditions[index] as (Condition & { readonly lastTransitionTime?: string }) | undefined
  const { type, status: value, ...rest } = condition
  const lastTransitionTime = before?.status === value ? (before.lastTransitionTime ?? now) : now
  const made = { type, status: value, lastProbeTime: null, lastTransitionTime, ...rest }
  if (index < 0) conditions.push(made)
  else conditions[index] = made
}
