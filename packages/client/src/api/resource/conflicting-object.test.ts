import { expect, it } from 'vitest'
import { KubeError } from '../kube-error.ts'
import { conflictingObject } from './conflicting-object.ts'

const BASE = 'https://a.test/k8s'
const PATH = '/apis/apps/v1/namespaces/default/deployments/web'
const keyOf = (config: object) => conflictingObject({ config })
const KEY = conflictingObject(new KubeError(409, undefined, undefined, { method: 'PUT', url: BASE + PATH }))

it.each([
  { url: BASE + PATH },
  { baseURL: BASE, url: PATH },
  { baseURL: `${BASE}/`, url: PATH },
  { baseURL: BASE, url: PATH.slice(1) },
  { baseURL: BASE + PATH },
  { baseURL: 'https://b.test', url: BASE + PATH },
  { baseURL: BASE, url: `${PATH}?fieldManager=me` },
  { baseURL: BASE, url: `${PATH}/status` },
  { baseURL: BASE, url: `${PATH}/scale` },
  { baseURL: BASE, url: PATH.replace('v1', 'v2') },
])("axios's config %j names the same object as a KubeError", (config) => {
  expect(KEY).toBeDefined()
  expect(keyOf(config)).toBe(KEY)
})

it.each([
  { baseURL: 'https://b.test/k8s', url: PATH },
  { baseURL: 'https://a.test/other', url: PATH },
  { baseURL: BASE, url: PATH.replace('default', 'other') },
  { baseURL: BASE, url: `${PATH}2` },
])("axios's config %j names another object", (config) => {
  expect(keyOf(config)).toBeDefined()
  expect(keyOf(config)).not.toBe(KEY)
})

it.each([
  undefined,
  { code: 409 },
  { config: { url: 7 } },
  { config: { url: 'https://a.test/orders/1' } },
  { config: { url: `${BASE}/api/v1/namespaces/default/pods` } },
])('the error %j names no object', (error) => {
  expect(conflictingObject(error)).toBeUndefined()
})
