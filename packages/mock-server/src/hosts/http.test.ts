import { request as httpRequest } from 'node:http'
import { connect } from 'node:net'
import { FakeClock } from '@freshread/core/testing'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { MAX_BODY_BYTES } from '../apiserver/wire/message.ts'
import { createKubeServer } from '../server/kube-server.ts'
import { serve, type ServedKubeServer, type ServeOptions } from './http.ts'

let served: ServedKubeServer | undefined
afterEach(async () => {
  await served?.close()
  served = undefined
})

async function start(options?: ServeOptions): Promise<ServedKubeServer> {
  served = await serve(options)
  return served
}

const json = { 'content-type': 'application/json' }
const post = (url: string, body: unknown): Promise<Response> =>
  fetch(url, { method: 'POST', headers: json, body: JSON.stringify(body) })

describe('serve', () => {
  it('responds to a write whatever characters its warning contains', async () => {
    const { url } = await start()
    const maps = `${url}/api/v1/namespaces/default/configmaps`
    let count = 0
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme', minLength: 1 }), async (field) => {
        const name = `a${count++}`
        const response = await post(maps, { metadata: { name }, [`x${field}`]: 1 })
        expect(response.status).toBe(201)
        expect((await fetch(`${maps}/${name}`)).status).toBe(200)
      }),
      { numRuns: 100, examples: [['\u0100'], ['\u0000'], ['\u2028'], ['\n'], ['\u{1f600}']] },
    )
    const warned = await post(maps, { metadata: { name: 'b' }, '\u0100': 1 })
    // The bytes of UTF-8, as Go sends them.
    expect(warned.headers.get('warning')).toBe('299 - "unknown field \\"\xc4\x80\\""')
  })

  it('decodes the User-Agent header as UTF-8', async () => {
    const { url } = await start()
    const headers = { ...json, 'user-agent': '\xc4\x80/1.0' }
    const body = JSON.stringify({ metadata: { name: 'a' }, data: { k: 'v' } })
    const made = await fetch(`${url}/api/v1/namespaces/default/configmaps`, { method: 'POST', headers, body })
    expect(await made.json()).toMatchObject({ metadata: { managedFields: [{ manager: '\u0100' }] } })
  })

  it('serves writes, reads and watches on a real port', async () => {
    const { url } = await start()
    const maps = `${url}/api/v1/namespaces/default/configmaps`
    const watching = await fetch(`${maps}?watch=true&resourceVersion=1`)
    expect((await post(maps, { metadata: { name: 'a' } })).status).toBe(201)
    expect((await (await fetch(`${maps}/a`)).json()) as object).toMatchObject({
      kind: 'ConfigMap',
      metadata: { name: 'a' },
    })
    const reader = watching.body!.getReader()
    let text = ''
    while (!text.includes('"name":"a"')) text += new TextDecoder().decode((await reader.read()).value)
    expect(text).toContain('"type":"ADDED"')
    await reader.cancel()
    await expect.poll(async () => (await served!.server.control.state()).watches).toBe(0)
  })

  it('accepts local control requests, and rejects cross-origin ones', async () => {
    const { url } = await start()
    const freeze = (headers: Record<string, string>): Promise<number> =>
      fetch(`${url}/_freshread/freeze`, { method: 'POST', headers }).then((response) => response.status)
    expect(await freeze({ origin: 'https://evil.example' })).toBe(403)
    expect((await served!.server.control.state()).frozen).toBe(false)
    expect(await freeze({})).toBe(200)
    expect((await served!.server.control.state()).frozen).toBe(true)
  })

  it("serves proxy-style requests with an absolute URL, and checks that URL's host", async () => {
    const { url, port } = await start()
    const ask = (target: string): Promise<number | undefined> =>
      new Promise((resolve, reject) => {
        const request = httpRequest({ port, host: '127.0.0.1', path: target }, (response) => {
          response.resume()
          resolve(response.statusCode)
        })
        request.on('error', reject).end()
      })
    expect(await Promise.all([`${url}/version`, `${url}?a`, 'http://evil.example/version'].map(ask))).toEqual([
      200, 200, 403,
    ])
  })

  it('serves no control routes if they are disabled', async () => {
    const { url } = await start({ control: 'off' })
    expect((await fetch(`${url}/_freshread/freeze`, { method: 'POST' })).status).toBe(404)
  })

  it('responds to a CORS preflight, and exposes the headers that a page needs', async () => {
    const { url } = await start({ cors: ['https://page.example'] })
    const headers = {
      origin: 'https://page.example',
      'access-control-request-method': 'PATCH',
      'access-control-request-headers': 'content-type',
    }
    const preflight = await fetch(`${url}/api/v1/pods`, { method: 'OPTIONS', headers })
    expect(preflight.status).toBe(204)
    expect(preflight.headers.get('access-control-allow-methods')).toContain('PATCH')
    expect(preflight.headers.get('access-control-allow-headers')).toBe('content-type')
    const answer = await fetch(`${url}/api/v1/pods`, { headers: { origin: 'https://page.example' } })
    expect(answer.headers.get('access-control-allow-origin')).toBe('https://page.example')
    expect(answer.headers.get('access-control-expose-headers')).toContain('Retry-After')
    expect(answer.headers.get('access-control-expose-headers')).toContain('Server-Timing')
    expect(answer.headers.get('access-control-expose-headers')).toContain('X-Kubernetes-PF-FlowSchema-UID')
    await answer.text()
  })

  it('rejects foreign origins and unknown host names', async () => {
    const { url, port, server } = await start()
    const create = (headers: Record<string, string>): Promise<number | undefined> =>
      new Promise((resolve, reject) => {
        const path = '/api/v1/namespaces'
        const request = httpRequest({ port, path, method: 'POST', headers }, (response) => {
          response.resume()
          resolve(response.statusCode)
        })
        request.on('error', reject).end('{"metadata":{"name":"a"}}')
      })
    const refused = await fetch(`${url}/api/v1/namespaces`, { headers: { origin: 'https://evil.example' } })
    expect(refused.status).toBe(403)
    expect(refused.headers.get('access-control-allow-origin')).toBeNull()
    expect(await refused.json()).toMatchObject({ kind: 'Status', reason: 'Forbidden' })
    expect(await create({ origin: 'https://evil.example' })).toBe(403)
    expect(await create({ host: `evil.example:${port}` })).toBe(403)
    expect((await server.dump('namespaces')).map(({ metadata }) => metadata.name)).not.toContain('a')
    expect(await create({ host: `localhost:${port}`, origin: 'http://localhost:3000' })).toBe(201)
  })

  it('refuses a body beyond three MiB with 413', async () => {
    const { url } = await start()
    const answer = await post(`${url}/api/v1/namespaces/default/configmaps`, {
      metadata: { name: 'a' },
      data: { k: 'x'.repeat(MAX_BODY_BYTES) },
    })
    expect(answer.status).toBe(413)
    expect(await answer.json()).toMatchObject({ kind: 'Status', reason: 'RequestEntityTooLarge' })
  })

  it('closes connections on restart, and asks waiting clients to retry', async () => {
    const clock = new FakeClock()
    const { port, server } = await start({ clock })
    const ask = async (path: string): Promise<string> => {
      const socket = connect(port, '127.0.0.1')
      socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`)
      let text = ''
      for await (const chunk of socket) text += String(chunk)
      return text
    }
    const [object] = await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } })
    server.control.freeze()
    await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'b' } })
    const { resourceVersion } = object!.metadata
    const idle = ask('/version')
    const maps = '/api/v1/namespaces/default/configmaps'
    const watch = ask(`${maps}?watch=true&resourceVersion=${resourceVersion}`)
    const waiting = [`${maps}/b?resourceVersion=9999999`, `${maps}?resourceVersion=9999999`, maps].map(ask)
    await expect.poll(async () => server.journal.entries().length).toBe(5)
    await expect.poll(async () => (await server.control.state()).watches).toBe(1)
    await server.control.restart()
    expect(await idle).toContain('200 OK')
    expect(await watch).toMatch(/^HTTP\/1\.1 200 OK.*\r\n0\r\n\r\n$/s)
    for (const answer of await Promise.all(waiting)) {
      expect(answer).toMatch(/^HTTP\/1\.1 429 Too Many Requests\r\n/)
      expect(answer).toMatch(/\r\nretry-after: 1\r\n/i)
      expect(answer).toMatch(/\r\nconnection: close\r\n/i)
    }
  })

  it('accepts up to 1 MiB of headers, as kube-apiserver does', async () => {
    const { url } = await start()
    const statusWith = async (bytes: number): Promise<number> =>
      (await fetch(`${url}/version`, { headers: { 'x-long': 'a'.repeat(bytes) } })).status
    expect([await statusWith(1_000_000), await statusWith(1_100_000)]).toEqual([200, 431])
  })

  it('survives a client that disconnects while sending its body', async () => {
    const { url, port } = await start()
    await new Promise<void>((resolve) => {
      const request = httpRequest({
        port,
        method: 'POST',
        path: '/api/v1/namespaces/default/configmaps',
        headers: { ...json, 'content-length': '1000' },
      })
      request.on('error', () => resolve())
      request.write('{"metadata"')
      setImmediate(() => request.destroy(new Error('gone')))
    })
    expect((await fetch(`${url}/version`)).status).toBe(200)
  })

  it('frees the port on close, with watches open', async () => {
    const first = await start()
    const watching = await fetch(`${first.url}/api/v1/pods?watch=true&resourceVersion=1`)
    const ended = watching.text().catch(() => 'broken')
    await first.close()
    await ended
    const second = await serve({ port: first.port })
    expect(second.port).toBe(first.port)
    await second.close()
    await first.close()
  })

  it.each<[string, object]>([
    ['port', { port: 70_000 }],
    ['host', { host: '' }],
    ['control', { control: 'everyone' }],
    ['cors', { cors: 'yes' }],
    ['cors', { cors: ['page.example'] }],
    ['hostNames', { hostNames: ['kube:80'] }],
  ])('rejects an invalid %s and names it', async (name, options) => {
    await expect(serve(options as ServeOptions)).rejects.toThrow(new RegExp(`option ${name}`))
  })

  it.each<[string, unknown]>([
    ['port', { port: 65_536 }],
    ['server', { server: 1 }],
    ['clock', { server: createKubeServer(), clock: new FakeClock() }],
    ['prot', { prot: 1 }],
  ])('rejects an invalid %s and names it', async (name, options) => {
    await expect(serve(options as ServeOptions)).rejects.toThrow(new RegExp(`option "?${name}\\b`))
  })

  it('rejects when the port is taken', async () => {
    const { port } = await start()
    await expect(serve({ port })).rejects.toMatchObject({
      code: 'EADDRINUSE',
      stack: expect.stringContaining('choose another port'),
    })
  })
})
