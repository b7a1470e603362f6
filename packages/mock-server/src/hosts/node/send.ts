import type { BodyStream, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import type { Reply } from './reply.ts'

/**
 * Sends an answer.
 *
 * @param extra headers that the host adds
 * @param streams knows the body while it is being sent, if it comes in pieces
 */
export function send(
  reply: Reply,
  result: KubeResponse,
  extra: Readonly<Record<string, string>> | undefined,
  streams: Set<BodyStream>,
): void {
  const { status, body } = result
  if (reply.isOver) {
    if (body !== undefined && !ArrayBuffer.isView(body)) body.cancel()
    return
  }
  const headers = extra === undefined ? result.headers : merged(result.headers, extra)
  if (body === undefined || ArrayBuffer.isView(body)) reply.send(status, headers, body)
  else stream(reply, status, headers, body, streams, result.isWatch)
}

function merged(headers: KubeResponse['headers'], extra: Readonly<Record<string, string>>): KubeResponse['headers'] {
  const { vary } = headers
  const both = vary !== undefined && extra['vary'] !== undefined && { vary: `${String(vary)}, ${extra['vary']}` }
  return { ...headers, ...extra, ...both }
}

function stream(
  reply: Reply,
  status: number,
  headers: KubeResponse['headers'],
  body: BodyStream,
  streams: Set<BodyStream>,
  isWatch = false,
): void {
  const sink = reply.begin(status, headers, () => body.drain(), body.length)
  streams.add(body)
  let closed = false
  reply.onGone((hears) => {
    // A list has an end to hear; a watch would go on for somebody who is most likely gone.
    if (closed || (hears && !isWatch)) return
    closed = true
    if (streams.delete(body)) body.cancel()
    if (hears) sink.end()
  })
  if (closed) return
  const close = (): void => {
    closed = true
    streams.delete(body)
  }
  body.start({
    write: (chunk, onSent) => closed || sink.write(chunk, onSent),
    end() {
      close()
      sink.end()
    },
    fail(error) {
      close()
      sink.fail(error)
    },
  })
}
