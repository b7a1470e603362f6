import { STATUS_CODES, validateHeaderName, validateHeaderValue } from 'node:http'
import type { Socket } from 'node:net'
import type { BodySink, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import type { Reply } from './reply.ts'
import { WriteRounds } from './write-rounds.ts'

/** Writes from this size on gain nothing from being gathered. */
const DIRECT_BYTES = 64 * 1024
/** A body below this size is copied behind its headers, so that both are one write. */
const COPIED_BYTES = 16 * 1024

const rounds = new WriteRounds()
const CRLF = Buffer.from('\r\n')
const LAST_CHUNK = Buffer.from('0\r\n\r\n')

/** The answer to a request that {@link Connection} has read. */
export class PlainReply implements Reply, BodySink {
  readonly #socket: Socket
  readonly #onEnd: () => void
  readonly #gone: ((hears: boolean) => void)[] = []
  #drain: (() => void) | undefined
  hasBegun = false
  /** The connection ends with this answer. */
  isLast = false

  /** @param onEnd told when the answer is written */
  constructor(socket: Socket, onEnd: () => void) {
    this.#socket = socket
    this.#onEnd = onEnd
  }

  get isOver(): boolean {
    return !this.#socket.writable
  }

  onGone(then: (hears: boolean) => void): void {
    if (this.#socket.readableEnded) then(true)
    this.#gone.push(then)
  }

  /** The client has closed the connection, or its own direction of it. */
  gone(hears: boolean): void {
    for (const then of this.#gone) then(hears)
  }

  drain(): void {
    this.#drain?.()
  }

  send(status: number, headers: KubeResponse['headers'], body: Uint8Array | undefined): void {
    const size = body?.length ?? 0
    const head = this.#head(status, headers, status === 204 ? '' : `content-length: ${size}\r\n`)
    const socket = this.#socket
    if (size < COPIED_BYTES) {
      const bytes = Buffer.allocUnsafe(head.length + size)
      bytes.write(head, 'latin1')
      if (body !== undefined) bytes.set(body, head.length)
      socket.write(bytes)
    } else {
      socket.cork()
      socket.write(head, 'latin1')
      socket.write(body!)
      socket.uncork()
    }
    this.#onEnd()
  }

  begin(status: number, headers: KubeResponse['headers'], drain: () => void, length?: number): BodySink {
    const framing = length === undefined ? 'transfer-encoding: chunked' : `content-length: ${length}`
    this.#socket.write(this.#head(status, headers, `${framing}\r\n`), 'latin1')
    this.#drain = drain
    return length === undefined ? this : this.#whole()
  }

  /** Takes the pieces of a body whose length was told: written as they are, TLS need not copy them together first. */
  #whole(): BodySink {
    const socket = this.#socket
    return {
      write: (chunk, onSent) => socket.write(chunk, onSent && ((error) => (error ? undefined : onSent()))),
      end: () => this.#onEnd(),
      fail: () => this.fail(),
    }
  }

  write(chunk: Uint8Array, onSent?: () => void): boolean {
    const socket = this.#socket
    const sent = onSent && ((error?: Error | null) => (error ? undefined : onSent()))
    if (chunk.length >= DIRECT_BYTES) {
      rounds.release(socket)
      socket.cork()
      socket.write(`${chunk.length.toString(16)}\r\n`, 'latin1')
      socket.write(chunk, sent)
      const hasRoom = socket.write(CRLF)
      socket.uncork()
      return hasRoom
    }
    rounds.hold(socket)
    const hasRoom = socket.write(inChunk(chunk), sent)
    if (!hasRoom) rounds.release(socket)
    return hasRoom
  }

  end(): void {
    this.#socket.write(LAST_CHUNK)
    rounds.release(this.#socket)
    this.#onEnd()
  }

  fail(): void {
    this.#socket.destroy()
  }

  destroy(): void {
    this.#socket.destroy()
  }

  #head(status: number, headers: KubeResponse['headers'], length: string): string {
    let head = `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? 'unknown'}\r\n`
    for (const name in headers) {
      const value = headers[name]!
      if (typeof value === 'string') head += header(name, value)
      else for (const one of value) head += header(name, one)
    }
    this.hasBegun = true
    return `${head}date: ${httpDate()}\r\n${length}${this.isLast ? 'connection: close\r\n' : ''}\r\n`
  }
}

/** Lines that were written before, by their names: most headers have the same value each time. */
const lines = new Map<string, { readonly value: string; readonly line: string }>()
const MOST_LINES = 100

function header(name: string, value: string): string {
  const known = lines.get(name)
  if (known?.value === value) return known.line
  if (known === undefined) validateHeaderName(name)
  validateHeaderValue(name, value)
  const line = `${name}: ${value}\r\n`
  if (lines.size >= MOST_LINES) lines.clear()
  lines.set(name, { value, line })
  return line
}

let second = 0
let date = ''

function httpDate(): string {
  const now = Math.floor(Date.now() / 1000)
  if (now !== second) {
    second = now
    date = new Date(now * 1000).toUTCString()
  }
  return date
}

const chunked = new WeakMap<Uint8Array, Uint8Array>()

/** Bytes as a chunk of HTTP/1.1, made once for all who are sent the same. */
function inChunk(bytes: Uint8Array): Uint8Array {
  let chunk = chunked.get(bytes)
  if (chunk === undefined) {
    chunk = Buffer.concat([Buffer.from(`${bytes.length.toString(16)}\r\n`), bytes, CRLF])
    chunked.set(bytes, chunk)
  }
  return chunk
}
