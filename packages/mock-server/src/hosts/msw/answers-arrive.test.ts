import { get, request } from 'node:http'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'
import { headerText } from '../../apiserver/wire/header-text.ts'
import { fetchThrough } from '../fetch.ts'
import { serve, type ServedKubeServer } from '../http.ts'
import { crd } from '../../../../../test/support/objects.ts'

interface Answer {
  readonly status: number
  readonly warning: string
  readonly body: string
}

/** Uses node:http, because fetch rejects some valid headers. */
function send(url: string, method: string, body: string, headers: Record<string, string> = {}): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { method, headers: { 'content-type': 'application/json', ...headers } }, (response) => {
      let text = ''
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk))
      response.on('end', () =>
        resolve({ status: response.statusCode!, warning: headerText(String(response.headers.warning)), body: text }),
      )
    })
    sent.on('error', reject).end(body)
  })
}

describe('a response with arbitrary text in its headers', () => {
  let served: ServedKubeServer
  beforeAll(async () => void (served = await serve()))
  afterAll(() => served.close())

  const text = fc.string({ unit: 'binary', minLength: 1, maxLength: 40 })
  const configMaps = (): string => `${served.url}/api/v1/namespaces/default/configmaps`
  let made = 0
  const name = (): string => `c${made++}`

  it('arrives with a warning about an unknown field', async () => {
    const property = fc.property(text, async (field) => {
      const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: name() }, [`x${field}`]: 1 })
      const answer = await send(configMaps(), 'POST', body)
      expect(answer.status).toBe(201)
      if (/^[\p{L}\p{N}]+$/u.test(field)) expect(answer.warning).toContain(`unknown field \\"x${field}\\"`)
    })
    await fc.assert(property)
  })

  it('arrives for an unusual finalizer, label or field manager', async () => {
    const property = fc.property(text, async (value) => {
      const metadata = { name: name(), finalizers: [value], labels: { [value]: value }, annotations: { a: value } }
      const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata })
      const agent = encodeURIComponent(value.toWellFormed())
      expect((await send(`${configMaps()}?fieldManager=${agent}`, 'POST', body)).status).toBeGreaterThan(200)
      expect((await send(`${configMaps()}?fieldValidation=${agent}`, 'POST', body)).status).toBeGreaterThan(200)
    })
    await fc.assert(property)
  })

  it('arrives for any deprecationWarning of a CRD', async () => {
    const property = fc.property(text, async (warning) => {
      const plural = `${name()}s`
      const versions = [{ deprecated: true, deprecationWarning: warning }]
      const definition = crd(plural.toUpperCase(), { plural, scope: 'Cluster', versions })
      await served.server.load([definition]).catch(() => undefined)
      expect((await send(`${served.url}/apis/example.com/v1/${plural}`, 'GET', '')).status).toBeGreaterThan(0)
    })
    await fc.assert(property, { numRuns: 20 })
  })
})

describe('a response that cannot be sent', () => {
  const inner = createKubeServer()
  afterAll(() => inner.close())
  const odd = Object.create(inner, {
    handle: {
      value: async (message: Parameters<KubeServer['handle']>[0]) => ({
        ...(await inner.handle(message)),
        headers: { 'x-odd': 'Ā' },
      }),
    },
  }) as KubeServer

  it('is a Status all the same, with code 500', async () => {
    const served = await serve({ server: odd })
    const response = await new Promise<number>((resolve, reject) =>
      get(`${served.url}/api/v1/namespaces`, (answer) => resolve(answer.resume().statusCode!)).on('error', reject),
    )
    expect(response).toBe(500)
    await served.close()
    expect(await fetchThrough(odd, new Request('http://kube.test/api/v1/namespaces'))).toHaveProperty('status', 500)
  })
})
