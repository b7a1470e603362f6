import { afterAll, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { outcomeOf } from '../../../test/support/stubs/switchable-server.ts'
import { KubeError, deleteManifests, diffManifests } from '../../index.ts'

const server = startTableServer()
const kube = server.client()
afterAll(() => server.close())

const uniqueName = () => `a${crypto.randomUUID().slice(0, 8)}`

/** Returns a manifest in which `value` decides the immutable fields. */
type Variant = (value: 'a' | 'b') => object

const of = (apiVersion: string, kind: string, content: object) => ({ apiVersion, kind, ...content })
const template = (app: string, image = 'web', more?: object) => ({
  metadata: { labels: { app } },
  spec: { containers: [{ name: 'web', image }], ...more },
})
const workload = (kind: string, app: string, more?: object) =>
  of('apps/v1', kind, { spec: { selector: { matchLabels: { app } }, template: template(app), ...more } })
const job = (image: string, more?: object) =>
  of('batch/v1', 'Job', { spec: { template: template('web', image, { restartPolicy: 'Never' }), ...more } })
const claim = (storageClassName: string) => ({
  spec: { storageClassName, accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
})
const crd = (group: string, scope: string, schema: object) =>
  of('apiextensions.k8s.io/v1', 'CustomResourceDefinition', {
    metadata: { name: `widgets.${group}` },
    spec: {
      group,
      scope,
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', ...schema } } },
      ],
    },
  })

/** Applies the first variant, and returns the error for the second. */
async function change(variant: Variant) {
  const metadata = { name: uniqueName() }
  const [first, second] = [
    { metadata, ...variant('a') },
    { metadata, ...variant('b') },
  ]
  await kube.apply(first, { fieldManager: 'test' })
  const thrown = await outcomeOf(kube.apply(second, { fieldManager: 'test' }))
  return { second, thrown, error: thrown.failures[0].error as KubeError }
}

describe("a change to a Job's template", () => {
  const LEAD = /^spec\.template is immutable\. To make this change, delete only this object first, with deleteManifests/

  it('starts with the field and a remedy that works', async () => {
    const { second, thrown, error } = await change(job)
    expect(error.message).toMatch(LEAD)
    expect(error.stack).toContain(error.message)
    expect(thrown.message).toContain(`1. Job ${second.metadata.name}: ${error.message}`)
    await deleteManifests(kube, [second], { wait: true })
    expect(await kube.apply(second, { fieldManager: 'test' })).toMatchObject([
      { spec: { template: { spec: { containers: [{ image: 'b' }] } } } },
    ])
  })

  it("names the call's namespace, in which the remedy must delete", async () => {
    const [namespace, metadata] = ['kube-public', { name: uniqueName() }]
    await kube.apply({ metadata, ...job('a') }, { fieldManager: 'test', namespace })
    const second = { metadata, ...job('b') }
    const remedy = 'deleteManifests(kube, [object], { namespace: "kube-public", wait: true })'
    await expect(kube.apply(second, { fieldManager: 'test', namespace })).rejects.toThrow(remedy)
    await expect(diffManifests(kube, second, { fieldManager: 'test', namespace })).rejects.toThrow(remedy)
  })

  it("keeps the server's words and the error's fields, and shortens the value only in the message", async () => {
    const { error } = await change(job)
    expect(error).toBeInstanceOf(KubeError)
    expect(error).toMatchObject({ code: 422, reason: 'Invalid' })
    expect(error.message).toMatch(
      /Job\.batch "\w+" is invalid: spec\.template: Invalid value: .{60}…}: field is immutable$/,
    )
    expect(error.status!.message).toMatch(/^Job\.batch "\w+" is invalid: [^…]{500,}: field is immutable$/)
  })

  it("has the same message in a diff and in a resource client's apply", async () => {
    const { second, error } = await change(job)
    const jobs = kube.resource('batch/v1', 'jobs', { namespace: 'default' })
    expect((await outcomeOf(diffManifests(kube, second, { fieldManager: 'test' }))).failures[0].error.message).toBe(
      error.message,
    )
    expect((await outcomeOf(jobs.apply(second, { fieldManager: 'test' }))).message).toBe(error.message)
  })

  it('says to fix other errors before deleting', async () => {
    const { error } = await change((value) => job(value, { backoffLimit: value === 'a' ? 1 : -1 }))
    expect(error.message).toMatch(
      /^spec\.template is immutable\. Fix the other errors, and apply again before you delete anything\. .*spec\.backoffLimit/,
    )
  })
})

const PLAIN = 'immutable. To make this change, delete'
const scopedGroup = `${uniqueName()}.example.com`

it.each<[string, Variant]>([
  [`spec.selector is ${PLAIN}`, (value) => workload('Deployment', value)],
  [`data is ${PLAIN}`, (key) => of('v1', 'ConfigMap', { immutable: true, data: { key } })],
  [
    "spec is partly immutable. To change a pod's resources or add a debug container, patch its subresource('resize') or subresource('ephemeralcontainers'). Any other change needs a new pod. Deleting this object stops its containers, and loses",
    (hostname) => of('v1', 'Pod', { spec: template('web', 'web', { hostname }).spec }),
  ],
  [
    `roleRef is ${PLAIN}`,
    (name) => of('rbac.authorization.k8s.io/v1', 'RoleBinding', { roleRef: { kind: 'Role', name } }),
  ],
  [
    `parameters, provisioner are ${PLAIN}`,
    (value) => of('storage.k8s.io/v1', 'StorageClass', { provisioner: value, parameters: { value } }),
  ],
  [`value is ${PLAIN}`, (value) => of('scheduling.k8s.io/v1', 'PriorityClass', { value: value === 'a' ? 1 : 2 })],
  [
    'spec.clusterIPs[0] is immutable. Deleting this object releases its IP addresses. If you accept that, delete',
    (value) => of('v1', 'Service', { spec: { ports: [{ port: 80 }], ...(value === 'b' && { clusterIP: 'None' }) } }),
  ],
  [
    "spec.volumeClaimTemplates is immutable. Deleting this object stops its pods and can delete their claims, unless you pass propagationPolicy: 'Orphan'",
    (value) => workload('StatefulSet', 'web', { volumeClaimTemplates: [{ metadata: { name: 'd' }, ...claim(value) }] }),
  ],
  [
    "spec is partly immutable. Deleting this object can destroy the volume's data",
    (value) => of('v1', 'PersistentVolumeClaim', claim(value)),
  ],
  [
    "spec.persistentvolumesource is immutable. Deleting this object can destroy the volume's data",
    (value) =>
      of('v1', 'PersistentVolume', {
        spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, hostPath: { path: `/${value}` } },
      }),
  ],
  [
    'spec.scope is immutable. Deleting this object deletes all of its custom resources',
    (value) => crd(scopedGroup, value === 'a' ? 'Namespaced' : 'Cluster', {}),
  ],
])('the message starts with: %s', async (lead, variant) => {
  const { error } = await change(variant)
  expect(error.message.slice(0, lead.length)).toBe(lead)
  for (const { message } of error.status!.details!.causes!) expect(error.message).toContain(message!.slice(-20))
})

it.each(['Deployment', 'DaemonSet', 'ReplicaSet'])(
  "the message for a %s's selector says that its pods stop",
  async (kind) => {
    const { error } = await change((value) => workload(kind, value))
    expect(error.message).toContain('All of its pods stop')
  },
)

it("an immutable Secret's message has no value", async () => {
  const { error } = await change((value) =>
    of('v1', 'Secret', { immutable: true, stringData: { k: `hunter-${value}` } }),
  )
  expect(error.message).toMatch(/^data is immutable\. Deleting this object loses any value that the manifest omits/)
  expect(error.stack).not.toMatch(/hunter|aHVudGVy/)
})

describe("a CRD's rule", () => {
  async function messageFor(rule: object, rootRule: object = { rule: 'true' }): Promise<string> {
    const group = `${uniqueName()}.example.com`
    const properties = { size: { type: 'string', maxLength: 9, 'x-kubernetes-validations': [rule] } }
    await kube.apply(crd(group, 'Namespaced', { properties, 'x-kubernetes-validations': [rootRule] }), {
      fieldManager: 'test',
    })
    return (await change((size) => of(`${group}/v1`, 'Widget', { size }))).error.message
  }

  it.each([
    { rule: 'self == oldSelf' },
    { rule: 'oldSelf==self' },
    { rule: 'self == oldSelf', message: 'Value is immutable' },
    { rule: 'self == oldSelf', message: 'Immutable field' },
    { rule: 'self == oldSelf', message: 'size cannot be changed' },
  ])('%o is recognized, with a caution', async (rule) => {
    expect(await messageFor(rule)).toMatch(/^size is immutable\. Deleting this object can destroy the data/)
  })

  it('is recognized at the root of the schema', async () => {
    expect(await messageFor({ rule: 'true' }, { rule: 'self.size == oldSelf.size' })).toMatch(/^A field is immutable/)
  })

  it.each([
    { rule: 'self <= oldSelf' },
    { rule: "self == 'a'", message: 'must be an immutable tag' },
    { rule: 'self <= oldSelf', message: 'size cannot be changed while locked is true' },
    { rule: 'self <= oldSelf', message: 'size cannot be changed to a larger value' },
    { rule: 'self <= oldSelf', message: 'size cannot be increased once set' },
  ])('%o keeps its message', async (rule) => expect(await messageFor(rule)).toMatch(/^Widget\./))
})

it.each<[string, Variant]>([
  [
    'a value that has the same words',
    (value) => workload('Deployment', 'web', value === 'b' ? { strategy: { type: 'x is immutable' } } : {}),
  ],
  [
    "a CRD's rule that does not compile",
    (value) => {
      const rule = { rule: 'true', ...(value === 'b' && { messageExpression: "'size is immutable: ' + 1" }) }
      return crd(`typo.${scopedGroup}`, 'Namespaced', { 'x-kubernetes-validations': [rule] })
    },
  ],
  [
    'a field that the server sets',
    (value) =>
      of('v1', 'ConfigMap', {
        metadata: { name: scopedGroup, ...(value === 'b' && { deletionGracePeriodSeconds: 1 }) },
      }),
  ],
])("the server's message is unchanged for %s", async (_, variant) => {
  const { error } = await change(variant)
  expect(error.code).toBe(422)
  expect(error.message).toBe(error.status!.message)
})
