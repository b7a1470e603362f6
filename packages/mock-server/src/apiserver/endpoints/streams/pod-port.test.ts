import { describe, expect, it } from 'vitest'
import { POD, startPod } from '../../../../test/pod-streams.ts'
import type { ContainerFunction } from '../../../index.ts'

const V4 = 'v4.channel.k8s.io'
const PORTS = { ports: [{ name: 'web', containerPort: 80 }] }

const app: ContainerFunction = ({ serve, listen }) => {
  serve(80, async (request) => {
    const { pathname, search } = new URL(request.url)
    if (pathname === '/headers') return Response.json(Object.fromEntries(request.headers))
    if (pathname === '/old') return Response.redirect(new URL('/new?a=1', request.url))
    if (pathname === '/up') return new Response(null, { status: 302, headers: { location: '../../b' } })
    if (pathname === '/throw') throw new Error('broken handler')
    return new Response(`${request.method} ${pathname}${search} ${await request.text()}`)
  })
  listen(7, ({ readable, writable }) => readable.pipeTo(writable))
  listen(81, ({ writable }) => new Blob(['HTTP/1.0 201 Created\r\nX-Raw: yes\r\n\r\nraw']).stream().pipeTo(writable))
}

describe('port-forward', () => {
  it('forwards each port on its own channels, and reports "connection refused" for a closed port', async () => {
    const { open, kube } = await startPod(app)
    const session = await open('portforward?ports=7,258', 'v5.channel.k8s.io', V4)
    session.send(0, 'ping\xff')
    await expect.poll(() => session.received(0)).toBe('\x07\x00ping\xff')
    expect(session.messages.slice(0, 4)).toEqual(['\x00\x07\x00', '\x01\x07\x00', '\x02\x02\x01', '\x03\x02\x01'])
    expect(session.received(3)).toMatch(/error forwarding port 258 to pod a, .*connection refused$/)
    await kube.cluster.crashContainer('a')
    expect(await session.closed).toBe(1000)
  })

  it('serves pipelined HTTP requests, however their bytes are split', async () => {
    const { open } = await startPod(app)
    const session = await open('portforward?ports=80', V4)
    const requests = [
      'POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\nExpect: 100-continue\r\n\r\n1\r\nx\r\n1\r\ny\r\n0\r\n\r\n',
      'HEAD /b HTTP/1.1\r\n\r\n',
      'PUT /c HTTP/1.0\r\nContent-Length: 1\r\n\r\nz',
    ]
    for (const byte of requests.join('')) session.send(0, byte)
    await session.closed
    const responses = session.received(0).replaceAll(/content-type: .*\r\n/g, '')
    expect(responses.split('HTTP/1.1 ').slice(1)).toEqual([
      '100 Continue\r\n\r\n',
      '200 OK\r\ntransfer-encoding: chunked\r\n\r\na\r\nPOST /a xy\r\n0\r\n\r\n',
      '200 OK\r\n\r\n',
      '200 OK\r\nconnection: close\r\n\r\nPUT /c z',
    ])
  })

  it('rejects bad ports and malformed HTTP', async () => {
    const { open } = await startPod(app)
    await expect(open('portforward', V4)).rejects.toThrow('400 query parameter "ports" is required')
    await expect(open('portforward?ports=65536', V4)).rejects.toThrow(/^400 .*"65536": value out of range/)
    await expect(open('portforward?ports=0', V4)).rejects.toThrow('400 unable to parse "0" as a port')
    const session = await open('portforward?ports=80', V4)
    session.send(0, 'hello\r\n')
    await session.closed
    expect(session.received(0)).toContain('HTTP/1.1 400 Bad Request')
  })
})

describe('proxy', () => {
  it('passes the method, path, query, body and headers, but no credentials', async () => {
    const { kube } = await startPod(app, PORTS)
    const posted = await kube.fetch(`${POD}/proxy/a%2Fb/?watch=1`, { method: 'POST', body: 'é' })
    expect(await posted.text()).toBe('POST /a%2Fb/?watch=1 é')
    const headers = { accept: 'text/html', authorization: `Bearer ${kube.adminToken}` }
    const seen = await kube.fetch(`${POD}:80/proxy/headers`, { headers })
    expect(await seen.json()).toEqual({ accept: 'text/html', 'x-forwarded-uri': `${POD}:80/proxy/headers` })
  })

  it('keeps redirects under the proxy path', async () => {
    const { served } = await startPod(app, PORTS)
    expect(await (await fetch(`${served.url}${POD}/proxy?b=2`)).text()).toBe('GET /?b=2 ')
    expect(await (await fetch(`${served.url}${POD}/proxy/old`)).text()).toBe('GET /new?a=1 ')
  })

  it('passes a relative redirect on', async () => {
    const { served } = await startPod(app, PORTS)
    const { headers } = await fetch(`${served.url}${POD}/proxy/up`, { redirect: 'manual' })
    expect(headers.get('location')).toBe('../../b')
  })

  it('sends HTTP to a raw TCP port, and returns an error status for a closed, invalid or failing port', async () => {
    const { kube } = await startPod(app)
    const get = (path: string) => kube.fetch(POD + path).then(async (reply) => `${reply.status} ${await reply.text()}`)
    expect(await get(':81/proxy/')).toBe('201 raw')
    expect(await get(':7/proxy/')).toMatch(/^503 .*malformed HTTP message/)
    expect(await get(':9/proxy/')).toMatch(/^503 .*error trying to reach service: dial tcp .*:9: .*refused/)
    expect(await get(':web/proxy/')).toMatch(/^400 .*must be a number/)
    expect(await get('/proxy/throw')).toMatch(/^500 /)
  })

  it('reads an endless response only as fast as the client, and cancels it', async () => {
    let [pulls, isCancelled] = [0, false]
    const body = new ReadableStream({
      pull: (controller) => controller.enqueue(new Uint8Array(2 ** 20).fill(++pulls)),
      cancel: () => void (isCancelled = true),
    })
    const { kube, settled } = await startPod(({ serve }) => serve(80, () => new Response(body)))
    const response = await kube.fetch(`${POD}/proxy/`)
    await settled()
    expect(pulls).toBeLessThan(8)
    for await (const chunk of response.body!) if (chunk[0] === 12) break
    await expect.poll(() => isCancelled).toBe(true)
    expect(pulls).toBeGreaterThan(11)
  })

  it('reaches a ready pod of a service by port name or number', async () => {
    const { kube, api, settled } = await startPod(app, PORTS)
    const ports = [{ name: 'http', port: 8080, targetPort: 'web' }]
    await api('services').create({ metadata: { name: 's' }, spec: { selector: { app: 'a' }, ports } })
    await settled()
    const get = async (id: string) => (await kube.fetch(`/api/v1/namespaces/default/services/${id}/proxy/x`)).text()
    expect([await get('s:http'), await get('http:s:8080')]).toEqual(['GET /x ', 'GET /x '])
    await kube.cluster.failNode('node-1')
    await settled()
    expect(await get('s:http')).toContain('no endpoints available')
  })
})
