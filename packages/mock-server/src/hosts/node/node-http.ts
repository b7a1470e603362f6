import type { IncomingMessage, ServerResponse } from 'node:http'
import { MAX_BODY_BYTES, type BodySink, type KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import type { Arrival, Reply } from './reply.ts'

/** What a client that takes the server for a proxy puts before the path; it stands for the Host header, too. */
export const ABSOLUTE: RegExp = /^https?:\/\/([^/?]*)/i

/** A request that Node has read over HTTP/1. */
export function arrivalOf(request: IncomingMessage): Arrival {
  return {
    method: request.method ?? 'GET',
    target: request.url ?? '/',
    headers: headersOf(request),
    socket: request.socket,
    readBody: () => (hasBody(request) ? readBody(request) : undefined),
  }
}

export function headersOf(request: IncomingMessage): Record<string, string | undefined> {
  const flat: Record<string, string | undefined> = {}
  for (const [name, value] of Object.entries(request.headers)) {
    flat[name] = Array.isArray(value) ? value.join(', ') : value
  }
  const authority = ABSOLUTE.exec(request.url ?? '')?.[1]
  if (authority !== undefined) flat['host'] = authority
  return flat
}

/** What is beyond the limit is read and thrown away. */
export async function readBody(request: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of request) {
    if (size <= MAX_BODY_BYTES) chunks.push(chunk)
    size += chunk.length
  }
  return chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)
}

function hasBody({ headers }: IncomingMessage): boolean {
  return headers['content-length'] !== undefined || headers['transfer-encoding'] !== undefined
}

/** An answer that Node sends over HTTP/1. */
export class NodeReply implements Reply {
  readonly #response: ServerResponse

  constructor(response: ServerResponse) {
    this.#response = response
  }

  get isOver(): boolean {
    return this.#response.destroyed
  }

  get hasBegun(): boolean {
    return this.#response.headersSent
  }

  onGone(then: (hears: boolean) => void): void {
    const response = this.#response
    const { socket } = response.req
    const onEnd = (): void => then(true)
    if (socket.readableEnded) onEnd()
    else socket.once('end', onEnd)
    response.once('close', () => {
      socket.off('end', onEnd)
      if (!response.writableEnded) then(false)
    })
  }

  send(status: number, headers: KubeResponse['headers'], body: Uint8Array | undefined): void {
    const length = status === 204 ? {} : { 'content-length': String(body?.length ?? 0) }
    this.#writeHead(status, { ...headers, ...length })
    this.#response.end(body)
  }

  begin(status: number, headers: KubeResponse['headers'], drain: () => void, length?: number): BodySink {
    const response = this.#response
    this.#writeHead(status, length === undefined ? headers : { ...headers, 'content-length': String(length) })
    // As flushHeaders, which would take the bytes of the headers for characters.
    response.write(new Uint8Array(0))
    response.on('drain', drain)
    // A broken connection is the client's affair; without a listener it would end the process.
    response.on('error', () => undefined)
    return {
      write: (chunk, onSent) => response.write(chunk, onSent && ((error) => (error ? undefined : onSent()))),
      end: () => void response.end(),
      fail: (error) => void response.destroy(error),
    }
  }

  destroy(error: Error): void {
    this.#response.destroy(error)
  }

  #writeHead(status: number, headers: KubeResponse['headers']): void {
    this.#response.writeHead(status, headers as Record<string, string | string[]>)
  }
}
