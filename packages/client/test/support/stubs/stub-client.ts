import { FakeClock } from '@freshread/core/testing'
import { KubeClient, type KubeClientOptions } from '../../../src/api/kube-client.ts'
import { FreshReadSession } from '../../../src/session/fresh-read-session.ts'

interface StubClient {
  readonly kube: KubeClient
  readonly clock: FakeClock
  readonly requests: Request[]
  readonly warnings: string[]
}

/** A KubeClient on a fake clock, whose server is one function. */
export function stubClient(
  respond: (url: URL, request: Request) => Response | Promise<Response>,
  options: KubeClientOptions = {},
): StubClient {
  const clock = new FakeClock()
  const requests: Request[] = []
  const warnings: string[] = []
  const session = new FreshReadSession({ clock, random: () => 0.5, warn: (message) => warnings.push(message) })
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const request = new Request(url, init)
    requests.push(request)
    return respond(new URL(url), request)
  }
  return {
    kube: new KubeClient({ baseURL: 'http://kube.test', session, fetch, ...options }),
    clock,
    requests,
    warnings,
  }
}

export function statusResponse(code: number, fields: object = {}): Response {
  return Response.json({ kind: 'Status', code, ...fields }, { status: code })
}

/** A response that sends `text` and stays open until the request is aborted. */
export function openResponse({ signal }: Request, text = ''): Response {
  const start = (body: ReadableStreamDefaultController): void => {
    if (text) body.enqueue(new TextEncoder().encode(text))
    signal.addEventListener('abort', () => body.error(signal.reason))
  }
  return new Response(new ReadableStream({ start }))
}
