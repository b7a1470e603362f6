// The fields that the cluster assigns to one incarnation of an object. They are wrong for the next one.
import type { KubeObject } from '@freshread/client'
import { valueAt, type Path } from './fields.ts'

const JOB_LABELS = ['controller-uid', 'job-name'].flatMap((name) => [name, `batch.kubernetes.io/${name}`])
const JOB_LABEL_MAPS: readonly Path[] = [
  ['metadata', 'labels'],
  ['spec', 'selector', 'matchLabels'],
  ['spec', 'template', 'metadata', 'labels'],
]

const SPEC_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['v1 Service', ['clusterIP', 'clusterIPs']],
  ['v1 Pod', ['nodeName']],
  ['v1 PersistentVolumeClaim', ['volumeName']],
])

/** The fields that the server generates in a create, and refuses if they come from another object. */
export function generatedFields(object: KubeObject): readonly Path[] {
  const isJob = object.apiVersion === 'batch/v1' && object.kind === 'Job'
  if (!isJob || valueAt(object, ['spec', 'manualSelector'])) return []
  return JOB_LABEL_MAPS.flatMap((map) => JOB_LABELS.map((label) => [...map, label]))
}

/** The generated fields, and those that the server or a controller sets later. */
export function assignedFields(object: KubeObject): readonly Path[] {
  const spec = SPEC_FIELDS.get(`${object.apiVersion} ${object.kind}`) ?? []
  return [
    ['status'],
    ['metadata', 'ownerReferences'],
    ['metadata', 'finalizers'],
    ...spec.map((field) => ['spec', field]),
    ...generatedFields(object),
  ]
}
