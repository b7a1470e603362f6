// Checked by `pnpm check types`, and never run.
import {
  Informer,
  KubeCache,
  type KubeClient,
  type KubeObject,
  ResourceClient,
  type DeepPartial,
  parseQuantity,
  restartRollout,
} from '@freshread/client'
import type { Deployment, Job, NodeMetrics, ObjectMeta, Pod, PodMetrics } from '@freshread/client/types'
import { expectTypeOf, test } from 'vitest'
import type { Stored } from '../../src/index.ts'

/** As `freshread types` prints a part of a CRD that embeds a Job. There, a quantity is an int-or-string. */
interface Backup {
  metadata?: ObjectMeta
  jobTemplate: {
    spec: {
      template: {
        metadata?: Record<string, never>
        spec?: {
          containers: { name: string; resources?: { limits?: { [k: string]: number | string } } }[]
          overhead?: { [k: string]: number | string }
          volumes?: { name: string; emptyDir?: { sizeLimit?: number | string } }[]
        }
      }
    }
  }
}

declare const kube: KubeClient
declare const backup: Backup
const metadata = { name: 'a' }
const containers = [{ name: 'a', resources: { limits: { cpu: 1, memory: '1Gi' } } }]
const pods = kube.resource('v1', 'pods')
const jobs = await kube.kind('batch/v1', 'Job')
const deployments = kube.resource('apps/v1', 'deployments')

test('every write accepts a number for a quantity', async () => {
  await pods.create({ metadata, spec: { containers: [{ name: 'a', resources: { limits: { cpu: 1 } } }] } })
  await pods.in('b').update({ metadata, spec: { containers } })
  await pods.apply({ metadata, spec: { containers } }, { fieldManager: 'test' })
  await pods.createOrUpdate({ metadata, spec: { containers } }, (pod) => ({ ...pod, spec: { containers } }))
  await pods.patch('a', { spec: { containers } })
  await kube.apply({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } }, { fieldManager: 'test' })
  await kube.resource('v1', 'nodes').status.update({ metadata, status: { capacity: { cpu: 4 } } })
  await kube
    .resource('v1', 'nodes')
    .status.apply({ metadata, status: { capacity: { cpu: 4 } } }, { fieldManager: 'test' })
})

test('every kind with a quantity accepts a number', async () => {
  await deployments.create({ metadata, spec: { selector: {}, template: { spec: { containers } } } })
  await kube.resource('v1', 'resourcequotas').create({ metadata, spec: { hard: { pods: 10 } } })
  await kube.resource('v1', 'limitranges').create({ metadata, spec: { limits: [{ type: 'Pod', max: { cpu: 2 } }] } })
  await kube.resource('v1', 'persistentvolumeclaims').create({ spec: { resources: { requests: { storage: 1e9 } } } })
  await kube.resource('node.k8s.io/v1', 'runtimeclasses').create({ handler: 'a', overhead: { podFixed: { cpu: 1 } } })
  await kube.resource('autoscaling/v2', 'horizontalpodautoscalers').create({
    spec: {
      maxReplicas: 2,
      scaleTargetRef: { kind: 'Deployment', name: 'a' },
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'AverageValue', averageValue: 0.5 } } }],
    },
  })
})

test('a partial apply accepts a number', async () => {
  await deployments.apply({ metadata, spec: { template: { spec: { containers } } } }, { fieldManager: 'test' })
  await jobs.apply({ metadata, spec: { template: { spec: { overhead: { cpu: 1 } } } } }, { fieldManager: 'test' })
})

test('informers and views accept a number too', async () => {
  await new Informer(jobs).resource.create({ metadata, spec: backup.jobTemplate.spec })
  await new KubeCache().of(pods).resource.create({ metadata, spec: { containers } })
})

test("a CRD's embedded template can be written", async () => {
  await jobs.create({ metadata, spec: backup.jobTemplate.spec })
  await jobs.update({ metadata, spec: { ...backup.jobTemplate.spec, backoffLimit: 0 } })
  await jobs.apply({ metadata, spec: backup.jobTemplate.spec }, { fieldManager: 'test' })
})

test('other fields are still checked', async () => {
  // @ts-expect-error only a quantity may be a number
  await pods.create({ spec: { containers: [{ name: 'a', env: [{ name: 'PORT', value: 80 }] }] } })
  // @ts-expect-error not a quantity
  await pods.create({ spec: { containers: [{ name: 'a', resources: { limits: { cpu: true } } }] } })
  // @ts-expect-error misspelt field
  await pods.create({ spec: { containers: [{ name: 'a', resources: { limit: { cpu: 1 } } }] } })
  // @ts-expect-error missing selector
  await deployments.create({ spec: { template: { spec: { containers } } } })
  // @ts-expect-error the spec of another kind
  await pods.create({ spec: backup.jobTemplate.spec })
})

test('reads return strings', async () => {
  const pod = await pods.create({ spec: { containers } })
  expectTypeOf(pod).toEqualTypeOf<Stored<Pod>>()
  expectTypeOf(pod.spec?.containers[0]?.resources?.limits).toEqualTypeOf<Record<string, string> | undefined>()
})

test('a client still fits the types that earlier programs gave it', () => {
  const annotated: ResourceClient<Job> = jobs
  const withInput: ResourceClient<Job, KubeObject> = jobs
  const inferred: typeof jobs = withInput
  return [annotated, inferred]
})

test('a fake of a client with a type argument returns a stored object', () => {
  const fake: Pick<ResourceClient<Pod>, 'create' | 'update'> = {
    create: async (pod) => ({ ...pod, metadata: { name: 'a' } }),
    update: async (pod) => pod as Stored<Pod>,
  }
  return fake
})

test('a generic subclass can override the writes', () =>
  class<T extends KubeObject> extends ResourceClient<T> {
    override create(object: T): Promise<Stored<T>> {
      return super.create(object)
    }
    override apply(...args: Parameters<ResourceClient<T>['apply']>): Promise<Stored<T>> {
      return super.apply(...args)
    }
    override createOrUpdate(object: T, mutate: (object: T) => T | void | Promise<T | void>): Promise<Stored<T>> {
      return super.createOrUpdate(object, mutate)
    }
    fake(): Pick<ResourceClient<T>, 'create'> {
      return { create: async (object) => object as Stored<T> }
    }
    applyPart(part: DeepPartial<T> & KubeObject): Promise<T> {
      return super.apply(part, { fieldManager: 'test' })
    }
  })

test('metrics are inferred', async () => {
  const nodeMetrics = await kube.resource('metrics.k8s.io/v1beta1', 'nodes').get('a')
  expectTypeOf(nodeMetrics).toEqualTypeOf<Stored<NodeMetrics>>()
  expectTypeOf(parseQuantity(nodeMetrics.usage!.cpu)).toEqualTypeOf<number>()
  expectTypeOf(await kube.resource('metrics.k8s.io/v1', 'pods').get('a')).toEqualTypeOf<Stored<PodMetrics>>()
  expectTypeOf(await (await kube.kind('metrics.k8s.io/v1beta1', 'PodMetrics')).get('a')).toEqualTypeOf<
    Stored<PodMetrics>
  >()
})

test('metrics can still be given a type of your own', async () => {
  interface OwnMetrics extends KubeObject {
    containers: { usage: { cpu: string } }[]
  }
  const own: ResourceClient<OwnMetrics> = kube.resource('metrics.k8s.io/v1beta1', 'pods')
  return [own, (await kube.resource('metrics.k8s.io/v1beta1', 'pods').get('a')) as OwnMetrics]
})

test('restartRollout keeps the type, and accepts a union of kinds', async () => {
  expectTypeOf(await restartRollout(deployments, 'a')).toEqualTypeOf<Stored<Deployment>>()
  for (const client of [deployments, kube.resource('apps/v1', 'daemonsets')]) await restartRollout(client, 'a')
})
