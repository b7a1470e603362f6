import { toStandardJsonSchema } from '@valibot/to-json-schema'
import * as v from 'valibot'
import { expectTypeOf, test } from 'vitest'
import type { Stored } from '../../src/index.ts'
import { z } from 'zod'
import {
  type DefinedResource,
  type ObjectOf,
  type Webhook,
  builtIn,
  checkConversions,
  defineResource,
} from '../../src/extension.ts'
import { type KubeClient, nextCondition, setCondition } from '../../src/index.ts'
import type { Condition, CustomResourceDefinition, JobTemplateSpec } from '../../src/types.ts'

declare const kube: KubeClient

const names = { group: 'example.com', kind: 'Task', plural: 'tasks' }
const spec = z.object({
  schedule: z.string(),
  retries: z.int().default(3),
  limits: z.object({ seconds: z.int().default(60) }).prefault({}),
  note: z.string().nullish(),
  template: builtIn(z, 'JobTemplateSpec').optional(),
})
const status = z.object({ conditions: builtIn(z, 'Conditions').optional() })
const specV2 = z.object({ cron: z.array(z.string()) })

const Single = defineResource({ ...names, versions: { v1: { spec, status } } })

const Task = defineResource({
  ...names,
  storage: 'v1',
  versions: {
    v1: { spec, status, columns: [{ name: 'Schedule', type: 'string', jsonPath: '.spec.schedule' }] },
    v2: {
      spec: specV2,
      status,
      convert: {
        toStorage: (task) => ({ spec: { schedule: task.spec.cron?.join(' '), retries: 3, limits: { seconds: 60 } } }),
        fromStorage: async (task) => ({ spec: { cron: task.spec.schedule?.split(' ') }, status: task.status }),
      },
    },
  },
})

test('a read has the fields that have defaults', async () => {
  const task = await Single.client(kube).get('a')
  expectTypeOf(task).toEqualTypeOf<Stored<ObjectOf<typeof Single>>>()
  expectTypeOf(task.spec.retries).toEqualTypeOf<number>()
  expectTypeOf(task.spec.limits).toEqualTypeOf<{ seconds: number }>()
  expectTypeOf(task.spec.note).toEqualTypeOf<string | null | undefined>()
  expectTypeOf(task.spec.template).toEqualTypeOf<JobTemplateSpec | undefined>()
  expectTypeOf(task.status?.conditions).toEqualTypeOf<Condition[] | undefined>()
})

test('a write may omit the fields that have defaults, and no others', async () => {
  const tasks = Single.client(kube, { namespace: 'default' })
  await tasks.create({ metadata: { name: 'a' }, spec: { schedule: '@daily' } })
  await tasks.update(await tasks.get('a'))
  await tasks.apply({ metadata: { name: 'a' }, spec: { retries: 1 } }, { fieldManager: 'test' })
  // @ts-expect-error The schedule is missing.
  await tasks.create({ metadata: { name: 'a' }, spec: {} })
  // @ts-expect-error The spec is missing.
  await tasks.create({ metadata: { name: 'a' } })
  // @ts-expect-error A job template has no such field.
  await tasks.create({ spec: { schedule: '@daily', template: { containers: [] } } })
})

test('the standard conditions work with the condition helpers', async () => {
  const task = await Single.client(kube).get('a')
  const ready = { type: 'Ready', status: 'True', reason: 'Done', message: '' }
  setCondition(task, ready)
  await Single.client(kube).status.apply(
    {
      metadata: { name: 'a' },
      status: { conditions: [nextCondition(task, ready)] },
    },
    { fieldManager: 'test' },
  )
})

test('the version selects the object type', async () => {
  expectTypeOf(await Task.client(kube).get('a')).toEqualTypeOf<Stored<ObjectOf<typeof Task, 'v1'>>>()
  expectTypeOf<ObjectOf<typeof Task>>().toEqualTypeOf<ObjectOf<typeof Task, 'v1'>>()
  expectTypeOf((await Task.client(kube, { version: 'v2' }).get('a')).spec).toEqualTypeOf<{ cron: string[] }>()
  // @ts-expect-error There is no such version.
  Task.client(kube, { version: 'v3' })
})

test('conversion functions return the other version', () => {
  const v1 = { spec: z.object({ size: z.enum(['s', 'l']) }), status: z.object({ count: z.int() }) }
  const v2 = { spec: z.object({ big: z.boolean() }), status: z.object({ total: z.int() }) }
  defineResource({
    ...names,
    storage: 'v1',
    versions: {
      v1,
      v2: {
        ...v2,
        convert: {
          toStorage: (old) => ({
            spec: { size: old.spec.big ? 'l' : 's' },
            status: old.status && { count: old.status.total },
          }),
          // @ts-expect-error The status needs converting too.
          fromStorage: (stored) => ({ spec: { big: stored.spec.size === 'l' } }),
        },
      },
      v3: {
        spec: v2.spec,
        convert: {
          toStorage: (old) => ({
            spec: { size: old.spec.big ? 'l' : 's' },
            metadata: { annotations: { old: undefined } },
          }),
          // @ts-expect-error This is the spec of the storage version.
          fromStorage: (stored) => ({ spec: stored.spec }),
        },
      },
    },
  })
})

test('the functions of convert receive and return objects in which any field may be missing', async () => {
  const privateKey = z.object({ size: z.int(), rotationPolicy: z.enum(['Never', 'Always']).optional() })
  const hosts = z.array(z.object({ name: z.string() }))
  const Certificate = defineResource({
    ...names,
    storage: 'v2',
    versions: {
      v1: {
        spec: z.object({ hosts, keySize: z.int().optional() }),
        convert: {
          fromStorage({ spec: { privateKey: key, ...rest } }, kept) {
            expectTypeOf(key?.size).toEqualTypeOf<number | undefined>()
            expectTypeOf(rest.hosts).toEqualTypeOf<{ name?: string | undefined }[] | undefined>()
            kept.set('rotationPolicy', key?.rotationPolicy)
            return { spec: { ...rest, keySize: key?.size } }
          },
          toStorage({ spec: { keySize, ...rest } }, kept) {
            return { spec: { ...rest, privateKey: { size: keySize, rotationPolicy: kept.get('rotationPolicy') } } }
          },
        },
      },
      v2: { spec: z.object({ hosts, privateKey }) },
      v3: {
        spec: z.object({ size: z.string() }),
        convert: {
          // @ts-expect-error The size is a string in this version.
          fromStorage: (stored) => ({ spec: { size: stored.spec.privateKey?.size } }),
          toStorage: async (v3) => ({ spec: { privateKey: { size: Number(v3.spec.size) } } }),
        },
      },
    },
  })
  expectTypeOf(Certificate.conversionWebhook).toEqualTypeOf<Webhook>()
  expectTypeOf(Certificate).toExtend<DefinedResource>()
  await checkConversions(Certificate, [{ spec: { hosts: [] } }, await Certificate.client(kube).get('a')])
})

test('only a resource with conversion functions has a conversion webhook', () => {
  expectTypeOf(Task.conversionWebhook).toEqualTypeOf<Webhook>()
  expectTypeOf(Single.conversionWebhook).toEqualTypeOf<undefined>()
})

test('any resource is a DefinedResource, and applying its CRD returns a CRD', async () => {
  const resources: DefinedResource[] = [Single, Task]
  expectTypeOf(await kube.apply(resources[0]!.crd, { fieldManager: 'test' })).toEqualTypeOf<
    Stored<CustomResourceDefinition>[]
  >()
})

test('valibot gives the types too', () => {
  const schema = toStandardJsonSchema(v.object({ size: v.optional(v.number(), 1) }))
  const Box = defineResource({ ...names, versions: { v1: { spec: schema } } })
  expectTypeOf<ObjectOf<typeof Box>['spec']>().toEqualTypeOf<{ size: number }>()
  expectTypeOf<ObjectOf<typeof Box>>().not.toHaveProperty('status')
})

test('wrong options do not compile', () => {
  // @ts-expect-error There is no such version.
  defineResource({ ...names, storage: 'v2', versions: { v1: { spec } } })
  // @ts-expect-error The option is misspelled.
  defineResource({ ...names, versions: { v1: { spec, colums: [] } } })
  // @ts-expect-error The functions belong in `convert`.
  defineResource({ ...names, storage: 'v1', versions: { v1: { spec }, v2: { spec, toStorage: () => ({}) } } })
  // @ts-expect-error The schema has no JSON Schema converter.
  defineResource({ ...names, versions: { v1: { spec: v.object({}) } } })
  // @ts-expect-error There is no such type.
  builtIn(z, 'JobTemplate')
})
