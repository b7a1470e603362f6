import axios, { type CreateAxiosDefaults, type InternalAxiosRequestConfig } from 'axios'
import { expect, it } from 'vitest'
import { MAX_BODY_SIZE } from '../../protocol/body.ts'
import { axiosTransport } from './as-fetch.ts'

const BASE = 'http://kube.test'
const PODS = `${BASE}/api/v1/pods`

/** Sends one GET through an instance whose adapter returns `data`. */
async function send(url: string, defaults: CreateAxiosDefaults, data: unknown = '{}') {
  let config!: InternalAxiosRequestConfig
  const adapter = async (sent: InternalAxiosRequestConfig) => {
    config = sent
    return { data, status: 200, statusText: 'OK', headers: {}, config }
  }
  const response = await axiosTransport(axios.create({ ...defaults, adapter }), {
    baseURL: BASE,
    maxResponseBytes: MAX_BODY_SIZE,
  }).fetch(url, {})
  return { response, config, url: axios.getUri(config) }
}

it.each([BASE, `${BASE}//`, `${BASE}/api/v`, 'http://other.test'])(
  'keeps the URL if baseURL is %s',
  async (baseURL) => {
    expect((await send(PODS, { baseURL, allowAbsoluteUrls: false })).url).toBe(PODS)
  },
)

it('shows interceptors a URL that is relative to baseURL', async () => {
  expect((await send(PODS, { baseURL: `${BASE}/` })).config.url).toBe('/api/v1/pods')
})

const PARAMS = { pretty: 'true', limit: '1', resourceVersion: '0', resourceVersionMatch: 'Exact' }

it.each([PARAMS, new URLSearchParams(PARAMS)])(
  'adds only the default params that are safe, from %o',
  async (params) => {
    expect((await send(`${PODS}?limit=5`, { params })).url).toBe(`${PODS}?limit=5&pretty=true`)
  },
)

it.each([
  [-1, MAX_BODY_SIZE],
  [0, 0],
  [1000, 1000],
  [Infinity, MAX_BODY_SIZE],
])('turns a maxContentLength of %d into %d', async (maxContentLength, limit) => {
  expect((await send(PODS, { maxContentLength })).config.maxContentLength).toBe(limit)
})

it("lifts the instance's limits for a watch", async () => {
  const { config } = await send(`${PODS}?watch=true`, { timeout: 5, maxContentLength: 5 })
  expect(config).toMatchObject({ responseType: 'stream', timeout: 0, maxContentLength: -1 })
})

it("reports axios's refusal of an oversized body with the remedy", async () => {
  const adapter = () => Promise.reject(new Error(`maxContentLength size of ${MAX_BODY_SIZE} exceeded`))
  await expect(
    axiosTransport(axios.create({ adapter }), { baseURL: BASE, maxResponseBytes: MAX_BODY_SIZE }).fetch(PODS, {}),
  ).rejects.toThrow(/500 MiB; page lists/)
})

it.each([
  ['null', null, ''],
  ['an object', { a: 1 }, '{"a":1}'],
  ['bytes', new TextEncoder().encode('text'), 'text'],
  ['a Blob', new Blob(['text']), 'text'],
  ['a web stream', new Blob(['text']).stream(), 'text'],
])("converts %s from a custom adapter to the response's body", async (_, data, text) => {
  const { response } = await send(PODS, {}, data)
  expect(await response.text()).toBe(text)
})
