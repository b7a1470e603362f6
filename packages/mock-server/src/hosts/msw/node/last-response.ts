import type { Socket } from 'node:net'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { FetchResponse } from '@mswjs/interceptors'
import { rawHeaders } from '../raw-headers.ts'

/** Adds `Connection: close`, so that the client does not reuse its socket. */
export function asLastResponse(response: Response, body: Response['body'] = response.body): Response {
  // Leave a network error and a protocol upgrade as they are.
  if (response.status < 200) return response
  // Copy the headers, which can be immutable. Their raw form keeps repeated ones apart, but can be incomplete.
  const headers = FetchResponse.parseRawHeaders([...rawHeaders(response)])
  for (const [name, value] of [...response.headers].filter(([each]) => !headers.has(each))) headers.append(name, value)
  headers.set('connection', 'close')
  const { status, statusText, url } = response
  return new FetchResponse(body, { status, statusText, url, headers })
}

/** Like {@link asLastResponse}, but also ends the server's side of the socket, which MSW leaves to the client. */
export function closingAfter(response: Response, socket: Socket): Response {
  // Let MSW write the end of the response first.
  const end = (): void => void yieldMacrotask().then(() => socket.destroyed || socket.end())
  if (response.body === null) end()
  return asLastResponse(response, response.body?.pipeThrough(new TransformStream({ flush: end })))
}
