import { createHash } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createKubeServer } from '../../../server/kube-server.ts'
import recorded from './recorded-openapi.json' with { type: 'json' }

const kube = createKubeServer()
const sha512 = (bytes: ArrayBuffer): string => createHash('sha512').update(new Uint8Array(bytes)).digest('hex')
const get = (path: string, accept = 'application/json'): Promise<Response> => kube.fetch(path, { headers: { accept } })

afterAll(() => kube.close())

describe('OpenAPI', () => {
  it('publishes every document with the bytes of the real server, by whose hashes their URLs call them', async () => {
    const { paths } = (await (await get('/openapi/v3')).json()) as {
      paths: Record<string, { serverRelativeURL: string }>
    }
    expect(Object.keys(paths).length).toBeGreaterThan(40)
    for (const { serverRelativeURL: url } of Object.values(paths)) {
      const response = await get(url)
      expect(response.headers.get('cache-control')).toBe('public, immutable')
      expect(sha512(await response.arrayBuffer()).toUpperCase()).toBe(url.split('hash=')[1])
    }
  })

  it('redirects to the document of today, and has none of what is not served', async () => {
    const old = await get('/openapi/v3/apis/apps/v1?hash=00')
    expect([old.status, old.headers.get('location')]).toEqual([301, expect.stringMatching(/v1\?hash=[0-9A-F]{128}$/)])
    expect((await get('/openapi/v3/apis/nope/v1')).status).toBe(404)
    expect((await get('/openapi/v3/apis/apps/v1', 'text/csv')).status).toBe(406)
  })

  describe('with custom resources', () => {
    beforeAll(async () => {
      await kube.load(recorded.definitions)
    })

    it.each(recorded.documents)(
      'answers $path as $accept with the same bytes',
      async ({ path, accept, sha512: want }) => {
        expect(sha512(await (await get(path, accept)).arrayBuffer())).toBe(want)
      },
    )
  })
})
