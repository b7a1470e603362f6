import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { responseOf, reviewRequest } from '../../../test/support/reviews.ts'
import { KubeClient } from '../../index.ts'
import { defineResource } from './define-resource.ts'

const status = z.object({ ok: z.boolean().optional() })
const metadata = { name: 'a' }

/** v2 renames `command` and `seconds`, and gives them other types. */
function defineApp(changes: { toStorage?: object; fromStorage?: object } = {}) {
  const shared = { image: z.string(), replicas: z.int().default(1) }
  return defineResource({
    group: 'example.com',
    kind: 'App',
    plural: 'apps',
    storage: 'v1',
    versions: {
      v1: { spec: z.object({ ...shared, command: z.string().default(''), seconds: z.int() }), status },
      v2: {
        spec: z.object({ ...shared, args: z.array(z.string()).default([]), timeout: z.string() }),
        status,
        convert: {
          toStorage({ spec: { args, timeout, ...rest } }) {
            const seconds = timeout === undefined ? undefined : Number.parseInt(timeout)
            return { spec: { ...rest, command: args?.join(' '), seconds, ...changes.toStorage } }
          },
          fromStorage({ spec: { command, seconds, ...rest } }) {
            const timeout = seconds === undefined ? undefined : `${seconds}s`
            return { spec: { ...rest, args: command?.split(' ').filter(Boolean), timeout, ...changes.fromStorage } }
          },
        },
      },
    },
  })
}

async function install(App = defineApp()) {
  const server = createKubeServer({ webhookHandlers: { 'default/apps-conversion': App.conversionWebhook } })
  onTestFinished(() => server.close())
  await server.load(App.crd)
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
  const namespace = 'default'
  return { v1: App.client(kube, { namespace }), v2: App.client(kube, { namespace, version: 'v2' }) }
}

async function toV1(spec: object | undefined, App = defineApp()) {
  const objects = [{ apiVersion: 'example.com/v2', kind: 'App', metadata, spec }]
  const request = { uid: 'uid', desiredAPIVersion: 'example.com/v1', objects }
  const review = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request }
  return responseOf(App.conversionWebhook.fetch(reviewRequest(review), { onError() {} }))
}

describe('a server-side apply', () => {
  const user = { fieldManager: 'user' }
  const inV1 = { image: 'a', command: 'x', seconds: 5, replicas: 0 }
  const inV2 = { image: 'a', args: ['x'], timeout: '5s', replicas: 0 }

  test('moves a manifest to another version, and back', async () => {
    const { v1, v2 } = await install()
    await v1.apply({ metadata, spec: inV1 }, user)
    expect((await v2.apply({ metadata, spec: inV2 }, user)).spec).toEqual(inV2)
    expect((await v1.apply({ metadata, spec: inV1 }, user)).spec).toEqual(inV1)
  })

  test('removes a converted field, while a manager of another version owns the status', async () => {
    const { v1, v2 } = await install()
    await v2.apply({ metadata, spec: inV2 }, user)
    await v1.status.apply({ metadata, status: { ok: true } }, { fieldManager: 'controller' })
    await v2.apply({ metadata, spec: { image: 'a', timeout: '5s', replicas: 0 } }, user)
    expect((await v1.get('a')).spec).toEqual({ ...inV1, command: '' })
  })

  test.each([
    [undefined, undefined],
    [
      { image: '', replicas: 0 },
      { image: '', replicas: 0 },
    ],
    [
      { args: [], timeout: '0s' },
      { command: '', seconds: 0 },
    ],
  ])('gets only the fields that follow from the spec %j', async (spec, expected) => {
    const { convertedObjects } = await toV1(spec)
    expect(convertedObjects).toEqual([{ apiVersion: 'example.com/v1', kind: 'App', metadata, spec: expected }])
  })
})

describe('a result that does not fit its version', () => {
  const spec = { image: 'a', timeout: '5s' }

  test.each([
    [{ paused: true }, 'spec.paused is not in the schema'],
    [{ seconds: Number.NaN }, 'spec.seconds is not of the type integer'],
    [{ seconds: '5' }, 'spec.seconds is not of the type integer'],
  ])('fails the write if toStorage adds %o', async (toStorage, message) => {
    expectWarning(/the result of v2's toStorage does not fit v1/)
    const { v2 } = await install(defineApp({ toStorage }))
    await expect(v2.create({ metadata, spec })).rejects.toThrow(message)
  })

  test('is logged once if fromStorage returns it, and can still be read', async () => {
    const App = defineApp({ fromStorage: { paused: true } })
    const object = {
      apiVersion: 'example.com/v1',
      metadata,
      spec: { image: 'a', command: '', seconds: 1, replicas: 1 },
    }
    const request = { uid: 'uid', desiredAPIVersion: 'example.com/v2', objects: [object, object] }
    const review = reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
    const onError = vi.fn()
    expect(await responseOf(App.conversionWebhook.fetch(review, { onError }))).toMatchObject({
      result: { status: 'Success' },
    })
    expect(onError.mock.calls).toMatchObject([
      [{ message: expect.stringContaining('spec.paused is not in the schema') }],
    ])
  })

  test('passes on a field that only a newer CRD has', async () => {
    expect(await toV1({ ...spec, args: [], replicas: 1, added: 1 })).toMatchObject({
      convertedObjects: [{ spec: { added: 1 } }],
    })
  })
})
