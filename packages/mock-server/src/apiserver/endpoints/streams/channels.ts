import { concatBytes } from '../../../lib/concat-bytes.ts'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import type { KubeResponse } from '../../wire/message.ts'
import { ByteQueue, splitIntoMessages } from './byte-streams.ts'
import { isBase64, upgrade } from './upgrade.ts'

export const V5_PROTOCOL = 'v5.channel.k8s.io'
export const V4_PROTOCOLS: readonly string[] = ['v4.channel.k8s.io', 'v4.base64.channel.k8s.io']

/** The control channel of protocol v5. A client closes another channel by sending that channel's number on this one. */
const CLOSE_CHANNEL = 255
/** The ASCII code of `0`. Base64 protocols write the channel number as an ASCII digit. */
const DIGIT_ZERO = 48

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** Multiplexes several byte streams over one WebSocket, each with a channel number (`httpstream/wsstream: Conn`). */
export interface Channels {
  /** Opens a channel for reading, and returns the client's data. Data sent on an unopened channel is discarded. */
  readonly open: (channel: number) => ReadableStream<Uint8Array>
  readonly write: (channel: number, data: Uint8Array | string) => Promise<unknown>
  /** Aborts when the socket closes. */
  readonly signal: AbortSignal
}

/** Accepts a WebSocket that uses a `channel.k8s.io` subprotocol, and closes the socket when `run` resolves. */
export function serveChannels(protocol: string, run: (channels: Channels) => Promise<unknown>): KubeResponse {
  const inputs = new Map<number, ByteQueue>()
  const framing = isBase64(protocol) ? base64Framing : binaryFraming
  return upgrade(protocol, {
    async run({ write, signal }) {
      signal.addEventListener('abort', () => inputs.forEach((input) => input.close()))
      await run({
        signal,
        open(channel) {
          const input = new ByteQueue()
          inputs.set(channel, input)
          return input.readable
        },
        write(channel, data) {
          const bytes = typeof data === 'string' ? encoder.encode(data) : data
          const messages = bytes.length === 0 ? [bytes] : splitIntoMessages(bytes)
          return Promise.all(messages.map((message) => write(framing.encode(channel, message))))
        },
      })
    },
    receive(message) {
      if (message.length === 0) return
      const [channel, data] = framing.decode(message)
      if (protocol === V5_PROTOCOL && channel === CLOSE_CHANNEL) inputs.get(data[0]!)?.close()
      else inputs.get(channel)?.push(data)
    },
  })
}

interface Framing {
  encode(channel: number, data: Uint8Array): Uint8Array
  decode(message: Uint8Array): [channel: number, data: Uint8Array]
}

const binaryFraming: Framing = {
  encode: (channel, data) => concatBytes([Uint8Array.of(channel), data]),
  decode: (message) => [message[0]!, message.subarray(1)],
}

const base64Framing: Framing = {
  encode: (channel, data) => encoder.encode(String.fromCharCode(DIGIT_ZERO + channel) + data.toBase64()),
  decode: (message) => [message[0]! - DIGIT_ZERO, decodeBase64(decoder.decode(message.subarray(1)))],
}
