import { jsonOf } from '../lib/platform.ts'

/** The parts of an object's or a list's metadata that matter here. */
export interface Metadata {
  readonly name?: string
  readonly namespace?: string
  readonly uid?: unknown
  readonly resourceVersion?: unknown
}

/** `AllowSharedBufferSource`, spelt out: programs for Node alone are compiled without the types of the DOM. */
type Piece = string | ArrayBufferLike | ArrayBufferView

/** Hears the body of an answer as its caller reads it, and never ahead of that: a `TransformStream` can be made of it. */
export interface Listener {
  /** A piece of it, or all of it. It goes on, unchanged, where there is a stream. */
  transform(piece: Piece, stream?: { enqueue(piece: Piece): void }): void
  /** It was read to its end. */
  flush(): void
}

/** Hears a body as text. */
function listener(hear: (text: string) => void, flush = (): void => {}): Listener {
  const decoder = new TextDecoder()
  return {
    transform(piece, stream) {
      hear(typeof piece === 'string' ? piece : decoder.decode(piece, { stream: true }))
      stream?.enqueue(piece)
    },
    flush,
  }
}

/** Characters in which the version of a list is found, at either end: a continue token is the longest thing there. */
const REACH = 4096

/** Reads JSON up to its first resource version: what names an object comes before that, and what follows may be long. */
function beginningOf(json: string, end: string): unknown {
  const [beginning] = /^[^]*?"resourceVersion":\s*"\d+"/.exec(json) ?? []
  return jsonOf(beginning! + end)
}

/**
 * Finds a list's own version in its body, without keeping the body: at its front or, where objects have no type of
 * their own and come with their fields in order, at its back.
 */
export function hearList(tell: (metadata: Metadata) => void): Listener {
  let front = ''
  let back = ''
  return listener(
    (text) => {
      if (front.length < REACH) front += text.slice(0, REACH)
      back = (back + text.slice(-REACH)).slice(-REACH)
    },
    () => {
      const [last] = /"metadata":\s*\{[^{}]*\}\s*\}\s*$/.exec(back) ?? []
      const list = beginningOf(front, '}}') ?? jsonOf(`{${last}`)
      if (list) tell((list as { metadata: Metadata }).metadata)
    },
  )
}

/** Finds what names each event's object in a watch, and its version. */
export function hearWatch(tell: (metadata: Metadata) => void): Listener {
  const metadataOf = (event: unknown): Metadata | undefined =>
    (event as { object?: { metadata?: Metadata } } | undefined)?.object?.metadata
  let rest = ''
  return listener((text) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop()!
    for (const line of lines) {
      const metadata = metadataOf(beginningOf(line, '}}}')) ?? metadataOf(jsonOf(line))
      if (metadata) tell(metadata)
    }
  })
}
