import { spawn } from 'node:child_process'
import { get as getHttp } from 'node:http'
import { get as getHttps } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { defaultPort, RealServer } from '../../test/conformance/oracle/real-server.ts'

/** A server that runs, and what `bench` is told about it. */
export interface Running {
  readonly base: string
  /** Where it is frozen and thawed. */
  readonly control: string
  /** Processes whose memory is the server's. */
  readonly pids: readonly number[]
  /** Milliseconds from its start to its first answer. */
  readonly startMs: number
  readonly stop: () => Promise<unknown>
}

/** A server to measure: starts one with nothing stored. */
export interface Contender {
  readonly title: string
  readonly start: () => Promise<Running>
}

const path = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url))
const command = path('../../packages/mock-server/dist/cli/main.mjs')
/** After those of the real server. */
const port = defaultPort + 8

/** kube-apiserver has no plain HTTP port. */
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
  while (!(await answers(`${base}/api/v1/namespaces/default`))) {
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

function answers(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    const get = url.startsWith('https') ? getHttps : getHttp
    get(url, { rejectUnauthorized: false, agent: false }, (response) => {
      response.resume()
      resolve(response.statusCode === 200)
    }).on('error', () => resolve(false))
  })
}
