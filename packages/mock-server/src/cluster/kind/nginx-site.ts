// The default site of the simulated nginx image. It serves static files, and does not support range or conditional
// requests.
import { toBytes, toText } from '../kubelet/runtime/bytes.ts'
import type { Process } from '../kubelet/runtime/process.ts'
import { normalizePath } from '../kubelet/runtime/volume.ts'
import { logMessage, logRequest, quote } from './nginx-log.ts'

export const WEB_ROOT = '/usr/share/nginx/html'

export const WELCOME_PAGE = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>This page comes from FreshRead's stand-in for the nginx image.</p>
<p><em>Thank you for using nginx.</em></p>
</body>
</html>
`

const INDEX_FILES = ['index.html', 'index.htm']

const CONTENT_TYPES = new Map([
  ['css', 'text/css'],
  ['gif', 'image/gif'],
  ['htm', 'text/html'],
  ['html', 'text/html'],
  ['jpeg', 'image/jpeg'],
  ['jpg', 'image/jpeg'],
  ['js', 'application/javascript'],
  ['json', 'application/json'],
  ['png', 'image/png'],
  ['svg', 'image/svg+xml'],
  ['txt', 'text/plain'],
  ['xml', 'text/xml'],
])

const REASONS = {
  200: 'OK',
  301: 'Moved Permanently',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
} as const

type Lookup =
  | { readonly status: 200; readonly file: string }
  | { readonly status: 301; readonly location: string }
  | { readonly status: 400 | 403 | 404 | 405; readonly error?: string }

/** @param server the value of the `Server` header */
export function serveFile(process: Process, server: string, request: Request): Response {
  const result = lookUp(process, request)
  const { status } = result
  const body = status === 200 ? process.fs.readFile(result.file) : statusPage(`${status} ${REASONS[status]}`, server)
  const headers = {
    server,
    date: new Date(process.host.clock.now()).toUTCString(),
    'content-type': status === 200 ? contentTypeOf(result.file) : 'text/html',
    'content-length': String(body.length),
    ...(status === 301 && { location: result.location }),
  }
  const isHead = request.method === 'HEAD'
  if ('error' in result) logMessage(process, 'error', result.error)
  logRequest(process, request, status, isHead ? 0 : body.length)
  return new Response(isHead ? null : (body as Uint8Array<ArrayBuffer>), {
    status,
    statusText: REASONS[status],
    headers,
  })
}

function lookUp({ fs }: Process, { method, url }: Request): Lookup {
  const { origin, pathname, search } = new URL(url)
  const path = resolvePath(pathname)
  if (path === undefined) return { status: 400 }
  if (!['GET', 'HEAD', 'POST'].includes(method)) return { status: 405 }
  const type = fs.stat(path)?.type
  const wantsIndex = pathname.endsWith('/')
  if (type === 'directory' && !wantsIndex) return { status: 301, location: `${origin}${pathname}/${search}` }
  if (type !== (wantsIndex ? 'directory' : 'file'))
    return { status: 404, error: `open() ${quote(path)} failed (2: No such file or directory)` }
  const candidates = wantsIndex ? INDEX_FILES.map((name) => `${path}/${name}`) : [path]
  const file = candidates.find((candidate) => fs.stat(candidate)?.type === 'file')
  if (file === undefined) return { status: 403, error: `directory index of ${quote(`${path}/`)} is forbidden` }
  return method === 'POST' ? { status: 405 } : { status: 200, file }
}

/** Maps a URL path to a file path. Returns `undefined` if the path is malformed or escapes the web root. */
function resolvePath(pathname: string): string | undefined {
  if (/%(?:00|(?![\da-f]{2}))/i.test(pathname)) return undefined
  const decoded = pathname.replaceAll(/(?:%[\da-f]{2})+/gi, (escapes) =>
    toText(Uint8Array.from(escapes.split('%').slice(1), (hex) => Number.parseInt(hex, 16))),
  )
  const path = normalizePath(WEB_ROOT + decoded)
  return path === WEB_ROOT + normalizePath(decoded) ? path : undefined
}

function contentTypeOf(file: string): string {
  return CONTENT_TYPES.get(file.split('.').at(-1)!.toLowerCase()) ?? 'application/octet-stream'
}

function statusPage(title: string, server: string): Uint8Array {
  return toBytes(`<html>\n<title>${title}</title>\n<h1>${title}</h1>\n<p>${server}</p>\n</html>\n`)
}
