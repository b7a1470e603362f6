// Serves one collection from prepared text, so that the server never limits the client.
import { once } from 'node:events'
import { type ServerResponse, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { VERSION } from './objects.ts'

/** An object's JSON, before and after its resourceVersion. */
export type Template = readonly [Buffer, Buffer]

export function toTemplate(text: string): Template {
  const [head, tail] = text.split(VERSION)
  return [Buffer.from(head!), Buffer.from(tail!)]
}

/**
 * Starts the server, which has two control routes. `/change/INDEX` modifies one object. `/expire` modifies every tenth
 * object without sending events, and ends the watch with 410.
 */
export async function serveCollection(
  kind: string,
  templates: readonly Template[],
): Promise<{ url: string; close(): void }> {
  const versions = templates.map((_, index) => index + 1)
  let version = templates.length
  let watch: ServerResponse | undefined

  const object = (index: number, before: string, after: string): Buffer => {
    const [head, tail] = templates[index]!
    return Buffer.concat([Buffer.from(before), head, Buffer.from(String(versions[index])), tail, Buffer.from(after)])
  }
  const event = (type: string, index: number): Buffer => object(index, `{"type":"${type}","object":`, '}\n')

  function* initialEvents(): Generator<Buffer | string> {
    for (const index of templates.keys()) yield event('ADDED', index)
    const metadata = { resourceVersion: String(version), annotations: { 'k8s.io/initial-events-end': 'true' } }
    yield `${JSON.stringify({ type: 'BOOKMARK', object: { apiVersion: 'v1', kind, metadata } })}\n`
  }

  function* page(query: URLSearchParams): Generator<Buffer | string> {
    const start = Number(query.get('continue'))
    const end = Math.min(templates.length, start + Number(query.get('limit') ?? Infinity))
    const metadata = { resourceVersion: String(version), ...(end < templates.length && { continue: String(end) }) }
    yield `{"apiVersion":"v1","kind":"${kind}List","metadata":${JSON.stringify(metadata)},"items":[`
    for (let index = start; index < end; index++) yield object(index, index > start ? ',' : '', '')
    yield ']}'
  }

  const server = createServer((request, response) => {
    const { pathname, searchParams: query } = new URL(request.url!, 'http://localhost')
    const [, route, argument] = pathname.split('/')
    response.setHeader('content-type', 'application/json')
    if (route === 'change') {
      versions[Number(argument)] = ++version
      watch!.write(event('MODIFIED', Number(argument)))
      response.end()
    } else if (route === 'expire') {
      for (let index = 0; index < versions.length; index += 10) versions[index] = ++version
      const status = { apiVersion: 'v1', kind: 'Status', status: 'Failure', reason: 'Expired', code: 410 }
      watch!.end(`${JSON.stringify({ type: 'ERROR', object: status })}\n`)
      response.end()
    } else if (query.has('watch')) {
      watch = response
      response.flushHeaders()
      if (query.has('sendInitialEvents')) Readable.from(initialEvents()).pipe(response, { end: false })
    } else {
      Readable.from(page(query)).pipe(response)
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => void server.close() }
}
