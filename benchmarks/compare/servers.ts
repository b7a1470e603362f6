import { spawn } from 'node:child_process'
import { get as getHttp } from 'node:http'
import { get as getHttps } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { defaultPort, RealServer } from '../../test/support/real-server/real-server.ts'

/** A running server, with the details that the `bench` program needs. */
export interface Running {
  readonly base: string
  /** The base URL of the control API, which freezes and thaws the watch cache. */
  readonly control: string
  /** The processes that count toward the server's memory. */
  readonly pids: readonly number[]
  /** The time from the server's launch to its first successful response. */
  readonly startMs: number
  readonly stop: () => Promise<unknown>
}

/** A server to measure. `start` launches an instance with empty storage. */
export interface Contender {
  readonly title: string
  readonly start: () => Promise<Running>
}

const path = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url))
const command = path('../../packages/mock-server/dist/cli/main.mjs')
/** The mock server's port, above the range that the real server uses. */
const port = defaultPort + 8

/** The servers to compare. Only FreshRead has a variant without TLS, because kube-apiserver has no plain HTTP port. */
export const contenders = {
  real: { title: 'kube-apiserver', start: startReal },
  ours: { title: 'FreshRead', start: () => startNode(true, command, 'serve', '--tls', '--port', String(port)) },
  'ours-http': { title: 'FreshRead, no TLS', start: () => startNode(false, command, 'serve', '--port', String(port)) },
} as const satisfies Record<string, Contender>

export type ContenderName = keyof typeof contenders

async function startReal(): Promise<Running> {
  const server = new RealServer()
  const before = performance.now()
  await server.start()
  return {
    base: server.secureBase,
    control: server.controlBase,
    pids: server.processIds(),
    startMs: performance.now() - before,
    stop: () => server.stop(),
  }
}

async function startNode(isSecure: boolean, ...args: readonly string[]): Promise<Running> {
  const before = performance.now()
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] })
  const ended = new Promise((resolve) => child.on('exit', resolve))
  const base = `${isSecure ? 'https' : 'http'}://127.0.0.1:${port}`
  while (!(await isServing(`${base}/api/v1/namespaces/default`))) {
    if (child.exitCode !== null) throw new Error(`${args.join(' ')} ended`)
    await sleep(5)
  }
  const startMs = performance.now() - before
  const stop = async (): Promise<void> => {
    child.kill()
    await ended
  }
  return { base, control: `${base}/_freshread`, pids: [child.pid!], startMs, stop }
}

function isServing(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    const get = url.startsWith('https') ? getHttps : getHttp
    get(url, { rejectUnauthorized: false, agent: false }, (response) => {
      response.resume()
      resolve(response.statusCode === 200)
    }).on('error', () => resolve(false))
  })
}
