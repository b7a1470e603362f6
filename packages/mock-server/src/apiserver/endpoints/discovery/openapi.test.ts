import { createHash } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createKubeServer } from '../../../server/kube-server.ts'
import recorded from '../../../../test/fixtures/recorded-openapi.json' with { type: 'json' }

const kube = createKubeServer()
const sha512 = (bytes: ArrayBuffer): string => createHash('sha512').update(new Uint8Array(bytes)).digest('hex')
const get = (path: string, accept = 'application/json'): Promise<Response> => kube.fetch(path, { headers: { accept } })

afterAll(() => kube.close())

describe('OpenAPI', () => {
  it("serves every document with the real server's bytes, and puts its hash in its URL", async () => {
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

  it('redirects an outdated hash, and returns 404 for a group that is not served', async () => {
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
      "serves $path as $accept with the real server's bytes",
      async ({ path, accept, sha512: want }) => {
        expect(sha512(await (await get(path, accept)).arrayBuffer())).toBe(want)
      },
    )
  })
})
