import type { Cluster } from './cluster.ts'
import type { Rule } from './judge.ts'

type Send = (path: string, init: RequestInit) => Promise<Response>

/** A server bug to plant, and the rule that it breaks. */
export interface PlantedBug {
  readonly breaks: Rule
  /** Whether the bug affects a request. */
  readonly concerns: (method: string, path: string) => boolean
  readonly respond: (send: Send, path: string, init: RequestInit) => Promise<Response>
}

const isGet = (method: string, path: string): boolean => method === 'GET' && /configmaps\/./.test(path)
const isList = (method: string, path: string): boolean => method === 'GET' && /configmaps\?(?!watch)/.test(path)
const isWatch = (method: string, path: string): boolean => method === 'GET' && path.includes('watch=1')

/** Server bugs that are planted to show that the checker detects them. */
export const PLANTED_BUGS: Readonly<Record<string, PlantedBug>> = {
  'says that a write was done which was not': {
    breaks: 'linearizable',
    concerns: (method) => method === 'POST' || method === 'PATCH',
    respond: (send, path, init) => send(`${path}${path.includes('?') ? '&' : '?'}dryRun=All`, init),
  },
  'reads from its cache what should be the newest': {
    breaks: 'linearizable',
    concerns: (method, path) => isGet(method, path) && !path.includes('resourceVersion'),
    respond: (send, path, init) => send(`${path}resourceVersion=0`, init),
  },
  'does not wait for the version that a GET asks for': {
    breaks: 'get',
    concerns: (method, path) => isGet(method, path) && path.includes('resourceVersion'),
    respond: (send, path, init) => send(path.replace(/resourceVersion=\d+/, 'resourceVersion=0'), init),
  },
  'leaves an object out of a list': {
    breaks: 'list',
    concerns: isList,
    respond: async (send, path, init) =>
      changed(await send(path, init), ({ items, ...list }) => ({ ...list, items: items?.slice(1) })),
  },
  'goes on with a page of another version': {
    breaks: 'list',
    concerns: (_, path) => path.includes('continue='),
    respond: (send, path, init) => send(path.split('?')[0]!, init),
  },
  'leaves events out of a watch': {
    breaks: 'watch',
    concerns: isWatch,
    respond: rewriteWatch((lines) => lines.slice(1)),
  },
  'tells a watch of events twice': {
    breaks: 'watch',
    concerns: isWatch,
    respond: rewriteWatch((lines) => [...lines, ...lines]),
  },
  'stops telling a watch of anything': { breaks: 'watch', concerns: isWatch, respond: rewriteWatch(() => [], 1) },
  'sends bookmarks from the future': {
    breaks: 'watch',
    concerns: isWatch,
    respond: rewriteWatch((lines) => lines.map((line) => (line.includes('"BOOKMARK"') ? later(line) : line)), 1),
  },
}

const later = (line: string): string => line.replace('"resourceVersion":"', '"resourceVersion":"9')

/** Plants a bug in a cluster. It affects every second matching request. */
export function plant({ concerns, respond }: PlantedBug, cluster: Cluster): void {
  const original = cluster.fetch.bind(cluster)
  let times = 0
  cluster.fetch = (replica, path, init) => {
    const send: Send = (...request) => original(replica, ...request)
    return concerns(init.method ?? 'GET', path) && ++times % 2 === 0 ? respond(send, path, init) : send(path, init)
  }
}

interface Body {
  readonly items?: readonly unknown[] | undefined
}

async function changed(response: Response, change: (body: Body) => Body): Promise<Response> {
  return Response.json(change((await response.json()) as Body), { status: response.status })
}

/** Applies `change` to the lines of every nth chunk of a watch response, where n is `every`. */
function rewriteWatch(change: (lines: string[]) => string[], every = 3): PlantedBug['respond'] {
  return async (send, path, init) => {
    const response = await send(path, init)
    let pieces = 0
    const pass = new TransformStream<Uint8Array, Uint8Array>({
      transform(piece, controller) {
        const lines = new TextDecoder().decode(piece).split(/(?<=\n)/)
        controller.enqueue(++pieces % every === 0 ? new TextEncoder().encode(change(lines).join('')) : piece)
      },
    })
    return new Response(response.body?.pipeThrough(pass), response)
  }
}
