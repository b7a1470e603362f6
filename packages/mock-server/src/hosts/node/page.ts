import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, extname, join } from 'node:path'
import { CONTROL_PREFIX } from '../../control/routes/http.ts'
import type { KubeResponse } from '../../apiserver/wire/message.ts'

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
}

// Framing is forbidden to prevent clickjacking. The dashboard's editor needs inline styles, and its Lab page needs
// `eval` to run the client code that the user enters there.
const POLICY =
  "default-src 'self'; script-src 'self' 'unsafe-eval'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'"
// A worker gets the policy of its script. The lab's worker runs code from links, which must not reach this server.
const ASSET_POLICY = `${POLICY}; connect-src 'none'`

const HEADERS = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
}

/** Whether a request is for the dashboard's files rather than for a control operation. */
export function isDashboardRequest(method: string, path: string): boolean {
  if (!path.startsWith('/_') || (method !== 'GET' && method !== 'HEAD')) return false
  return PAGE.test(path) || `${path}/` === CONTROL_PREFIX
}

const PAGE = /^\/_freshread\/(assets\/[\w.-]+)?$/

/** Serves one of the dashboard's files. The file is read from disk on each request. */
export async function respondPage(path: string): Promise<KubeResponse> {
  const file = PAGE.exec(path)
  if (file === null) return { status: 308, headers: { location: CONTROL_PREFIX } }
  const name = file[1] ?? 'index.html'
  try {
    const body = await readFile(join(folder(), name))
    const isNamedByContent = name !== 'index.html'
    const headers = {
      ...HEADERS,
      'content-security-policy': isNamedByContent ? ASSET_POLICY : POLICY,
      'content-type': TYPES[extname(name)] ?? 'application/octet-stream',
      'cache-control': isNamedByContent ? 'public, max-age=31536000, immutable' : 'no-cache',
    }
    return { status: 200, headers, body }
  } catch {
    const text =
      name === 'index.html'
        ? 'The dashboard is not built. Run pnpm --dir packages/page build in the FreshRead repository.'
        : 'no such file'
    return { status: 404, headers: { 'content-type': TYPES['.html']! }, body: new TextEncoder().encode(`${text}\n`) }
  }
}

/** The directory of the built dashboard. It is resolved from package.json, so it is also found when running from source. */
function folder(): string {
  const manifest = createRequire(import.meta.url).resolve('@freshread/mock-server/package.json')
  return join(dirname(manifest), 'dist/page')
}
