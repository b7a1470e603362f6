import type { AxiosError, AxiosHeaders, AxiosResponse } from 'axios'
import type { Listener } from '../session/observe-stream.ts'
import { isBlob, isBytes, isWebStream } from '../lib/platform.ts'

/** An answer as axios' adapters give it: what `validateStatus` refuses comes as an error that holds it. */
export interface Answer {
  readonly response: AxiosResponse<unknown> & { readonly headers: AxiosHeaders }
  readonly error?: AxiosError | undefined
}

interface NodeStream {
  emit(event: string, ...args: unknown[]): boolean
  readonly constructor: { from(source: Iterable<Uint8Array>): NodeStream }
}

function isNodeStream(data: unknown): data is NodeStream {
  return typeof (Object(data) as Partial<NodeStream>).emit === 'function'
}

/**
 * The body, whatever was asked for: text, bytes, a blob, what an adapter of the caller's has parsed already, and a
 * stream, of which the caller gets an equal one.
 */
export async function readBody({ response }: Answer): Promise<unknown> {
  const { data } = response
  if (isBlob(data)) return data.text()
  const isNode = isNodeStream(data)
  if (!isNode && !isWebStream(data)) return data
  const bytes = new Uint8Array(await new Response(data as BodyInit).arrayBuffer())
  response.data = isNode ? data.constructor.from([bytes]) : new Response(bytes).body
  return bytes
}

/** Has `listener` hear the body: at once where it is all there, else as the caller reads it. */
export function hearBody(answer: Answer, listener: Listener): Answer {
  const { response } = answer
  const { data } = response
  if (isWebStream(data)) response.data = data.pipeThrough(new TransformStream(listener))
  else if (isNodeStream(data)) {
    // However it is read, a stream of Node's emits what it gives.
    const emit = data.emit.bind(data)
    data.emit = (event, ...args) => {
      if (event === 'data') listener.transform(args[0] as Uint8Array<ArrayBuffer>)
      if (event === 'end') listener.flush()
      return emit(event, ...args)
    }
  } else {
    listener.transform(typeof data === 'string' || isBytes(data) ? data : JSON.stringify(data))
    listener.flush()
  }
  return answer
}
