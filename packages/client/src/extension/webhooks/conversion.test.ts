import { FakeClock } from '@freshread/core/testing'
import { expect, it, vi } from 'vitest'
import { responseOf, reviewRequest } from '../../../test/support/reviews.ts'
import type { KubeObject } from '../../index.ts'
import { conversionWebhook, convertedObject } from './conversion.ts'
import type { WebhookHost } from './webhook.ts'

type Widget = KubeObject & { spec: Record<string, unknown> }

const metadata = { name: 'a', namespace: 'default', uid: 'u', labels: { app: 'a' }, annotations: { note: 'n' } }
const widget = (spec: object = {}) => ({ apiVersion: 'example.com/v1', kind: 'Widget', metadata, spec })

function send(objects: unknown, convert: (object: Widget) => unknown, host?: WebhookHost): Promise<Response> {
  const webhook = conversionWebhook({
    crd: 'widgets.example.com',
    convert: async (object, to) => convertedObject(object, await convert(structuredClone(object) as Widget), to),
  })
  const request = { uid: 'uid', desiredAPIVersion: 'example.com/v2', objects }
  return webhook.fetch(
    reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request }),
    host,
  )
}

const review = (...args: Parameters<typeof send>) => responseOf(send(...args))

it('converts objects in order, and leaves those of the desired version', async () => {
  const current = { ...widget({ b: 2 }), apiVersion: 'example.com/v2' }
  expect(await review([widget({ a: 1 }), current], ({ spec }) => ({ spec: { b: spec.a } }))).toEqual({
    uid: 'uid',
    result: { status: 'Success' },
    convertedObjects: [{ ...current, spec: { b: 1 } }, current],
  })
})

it('merges labels and annotations, and keeps all other metadata', async () => {
  const { convertedObjects } = await review([widget()], (object) => {
    object.metadata!.uid = 'changed'
    return { kind: 'Other', spec: {}, metadata: { name: 'b', labels: { app: undefined }, annotations: { kept: '1' } } }
  })
  expect(convertedObjects).toEqual([
    {
      ...widget(),
      apiVersion: 'example.com/v2',
      metadata: { ...metadata, labels: {}, annotations: { note: 'n', kept: '1' } },
    },
  ])
})

it.each<[string, () => unknown]>([
  ['no schedule', () => Promise.reject(new Error('no schedule'))],
  ['Error: wrapped', () => Promise.reject(new Error(new Error('wrapped').stack))],
  ['the conversion function must return an object with a spec, got undefined', () => {}],
  ['the conversion function must return an object with a spec, got a string', () => 'password'],
])('names the object but not the stack of a failure: %s', async (message, convert) => {
  const onError = vi.fn()
  expect((await review([widget()], convert, { onError })).result).toEqual({
    status: 'Failure',
    message: `Cannot convert Widget default/a from example.com/v1 to example.com/v2: ${message}`,
  })
  expect(onError.mock.calls).toMatchObject([[{ cause: expect.any(Error) }]])
})

it('names the object whose conversion times out', async () => {
  const clock = new FakeClock()
  const response = review([widget()], () => new Promise(() => {}), { clock, onError: () => {} })
  await clock.step(29_000)
  expect((await response).result).toMatchObject({ message: expect.stringMatching(/default\/a .*Timed out/) })
})

it('accepts a list that is larger than any admission review', async () => {
  const objects = Array.from({ length: 8 }, () => widget({ text: 'x'.repeat(2 ** 20) }))
  expect((await review(objects, () => ({ spec: {} }))).convertedObjects).toHaveLength(8)
})

it.each([[undefined], [{}], [[null]]])('refuses the objects %j', async (objects) => {
  expect(await (await send(objects, () => ({}))).json()).toMatchObject({
    code: 400,
    message: 'Invalid ConversionReview: request.objects must be an array of objects',
  })
})
