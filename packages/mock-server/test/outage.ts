import http from 'node:http'
import https from 'node:https'
import { text } from 'node:stream/consumers'
import type { KubeServer } from '../src/index.ts'

export const PATH = '/api/v1/namespaces/default/secrets'
export const SECRET = { metadata: { generateName: 'a-' } } as const
export const POST: { method: 'POST'; headers: Record<string, string>; body: string } = {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(SECRET),
}
export const REFUSED = { code: 'ECONNREFUSED', syscall: 'connect' } as const

/** The innermost cause of a rejection. Throws if the promise resolves. */
export async function rootCause(failing: Promise<unknown>): Promise<unknown> {
  const [result] = await Promise.allSettled([failing])
  if (result.status === 'fulfilled') throw new Error('Expected the request to fail')
  let error = result.reason
  while (error.cause) error = error.cause
  return error
}

/** Begins an outage when the next write has been stored, before its response is sent. */
export function outageAfterNextWrite(server: KubeServer): void {
  server.control.failNext(
    async (request) => {
      const response = await server.handle(request)
      server.control.outage()
      return response
    },
    { method: 'POST' },
  )
}

/** Creates a Secret with node:http. */
export function nodePost(url: string, ca?: string): Promise<string> {
  const { request } = url.startsWith('https') ? https : http
  return new Promise((resolve, reject) => {
    request(url + PATH, { ...POST, ca }, (response) => resolve(text(response)))
      .on('error', reject)
      .end(POST.body)
  })
}
