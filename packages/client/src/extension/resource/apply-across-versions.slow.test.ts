// Server-side applies through the conversion functions of defineResource, while managers use different versions.
import { createKubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { defineResource } from '../../extension.ts'
import { KubeClient } from '../../index.ts'

const status = z.object({ ok: z.boolean().optional() })
const ports = z
  .array(z.object({ port: z.int(), protocol: z.enum(['TCP', 'UDP']).default('TCP') }))
  .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['port'] })
const shared = { image: z.string(), replicas: z.int().default(1), ports: ports.optional() }
const part = z.string().default('*')
const v1 = z.object({ ...shared, command: z.string().default(''), schedule: z.string() })
const v2 = z.object({
  ...shared,
  args: z.array(z.string()).default([]),
  schedule: z.object({ minute: part, hour: part }),
})

const App = defineResource({
  group: 'example.com',
  kind: 'App',
  plural: 'apps',
  storage: 'v1',
  versions: {
    v1: { spec: v1, status },
    v2: {
      spec: v2,
      status,
      convert: {
        toStorage: ({ spec: { args, schedule, ...rest } }) => ({
          spec: {
            ...rest,
            command: args?.join(' '),
            schedule: schedule && `${schedule.minute ?? '*'} ${schedule.hour ?? '*'}`,
          },
        }),
        fromStorage({ spec: { command, schedule, ...rest } }) {
          const [minute, hour] = schedule?.split(' ') ?? []
          const args = command?.split(' ').filter(Boolean)
          return { spec: { ...rest, args, schedule: schedule === undefined ? undefined : { minute, hour } } }
        },
      },
    },
  },
})

const port = fc.record(
  { port: fc.integer({ min: 0, max: 2 }), protocol: fc.constantFrom('TCP', 'UDP') },
  { requiredKeys: ['port'] },
)
const manifest = fc.record(
  {
    image: fc.constantFrom('', 'a'),
    replicas: fc.integer({ min: 0, max: 2 }),
    ports: fc.uniqueArray(port, { selector: (one) => one.port, minLength: 1 }),
    args: fc.array(fc.constantFrom('x', 'y'), { maxLength: 2 }),
    // No manifest removes the hour: an apply cannot remove a part of what is one field in another manager's version.
    schedule: fc.record({ minute: fc.constantFrom('*', '1', '2') }),
  },
  { requiredKeys: ['image', 'schedule'] },
)

const sorted = <T extends { ports?: { port: number }[] | undefined }>(spec: T) => ({
  ...spec,
  ports: spec.ports?.toSorted((a, b) => a.port - b.port),
})

test('each apply stores exactly its manifest, with defaults', async () => {
  const server = createKubeServer({ webhookHandlers: { 'default/apps-conversion': App.conversionWebhook } })
  onTestFinished(() => server.close())
  await server.load(App.crd)
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
  const [inV1, inV2] = [
    App.client(kube, { namespace: 'default' }),
    App.client(kube, { namespace: 'default', version: 'v2' }),
  ]
  let count = 0

  await fc.assert(
    fc.property(fc.array(fc.tuple(manifest, fc.boolean()), { minLength: 2, maxLength: 4 }), async (steps) => {
      const metadata = { name: `app-${count++}` }
      const user = { fieldManager: 'user' }
      for (const [spec, usesV1] of steps) {
        const { args, schedule, ...rest } = spec
        const specInV1 = { ...rest, ...(args && { command: args.join(' ') }), schedule: `${schedule.minute} *` }
        await (usesV1 ? inV1.apply({ metadata, spec: specInV1 }, user) : inV2.apply({ metadata, spec }, user))
        expect(sorted((await inV2.get(metadata.name)).spec)).toEqual(sorted(v2.parse(spec)))
        await inV1.status.apply({ metadata, status: { ok: true } }, { fieldManager: 'controller' })
      }
    }),
  )
})
