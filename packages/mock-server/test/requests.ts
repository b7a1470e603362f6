import type { KubeObject, Status } from '@freshread/core'
import type { KubeServer } from '../src/index.ts'

/** Sends a request, with a body as JSON; a PATCH is a merge patch unless `headers` say otherwise. */
export function send(
  server: KubeServer,
  method: string,
  path: string,
  body?: unknown,
  headers?: Readonly<Record<string, string>>,
): Promise<Response> {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  return server.fetch(path, {
    method,
    headers: { 'content-type': type, ...headers },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  })
}

/** A response body, which is an object or a Status, with the HTTP status as `code`. */
export type Answer = Status & KubeObject & { readonly code: number }

/** Sends a request, and parses its JSON response. */
export async function ask(...request: Parameters<typeof send>): Promise<Answer> {
  const response = await send(...request)
  return { ...((await response.json()) as Answer), code: response.status }
}
