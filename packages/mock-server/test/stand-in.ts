// Loopback servers that stand in for the developer's real cluster. They run in a child process, because the guard
// exempts the servers of the test's own process.
import { fork, type ChildProcess } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const PROGRAM = join(dirname(fileURLToPath(import.meta.url)), 'stand-in-server.js')

/** One child serves a whole test file, and exits with it. */
let program: ChildProcess | undefined

function startProgram(): ChildProcess {
  const child = fork(PROGRAM, { execArgv: [], stdio: ['ignore', 'ignore', 'inherit', 'ipc'] })
  child.unref()
  return child
}

interface ServerProcess {
  readonly port: number
  /** Everything that the server has recorded, also after `close()`. */
  read(): string
  close(): void
}

export interface StandIn {
  readonly url: string
  readonly maps: string
  /** The method and target of each request. A test may remove entries. */
  readonly received: string[]
  close(): void
}

/** @param kind `requests` is an HTTP server. The others are those of recording-listener.ts */
export async function startServerProcess(
  kind: 'requests' | 'http' | 'https' | 'h2',
  certificate?: { readonly cert: string; readonly key: string },
): Promise<ServerProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-stand-in-'))
  const log = join(folder, 'log')
  writeFileSync(log, '')
  const child = (program ??= startProgram())
  const port = await new Promise<number>((resolve) => {
    const onMessage = (started: { log: string; port: number }): void => {
      if (started.log !== log) return
      child.off('message', onMessage)
      resolve(started.port)
    }
    child.on('message', onMessage).send({ kind, log, certificate })
  })
  let final: string | undefined
  const read = (): string => final ?? readFileSync(log, 'latin1')
  const close = (): void => {
    child.send({ log })
    final = read()
    rmSync(folder, { recursive: true, force: true })
  }
  return { port, read, close }
}

/** Starts an HTTP server that records its requests, and responds with "stand-in". */
export async function startStandIn(): Promise<StandIn> {
  const { port, read, close } = await startServerProcess('requests')
  const url = `http://127.0.0.1:${port}`
  const received: string[] = []
  let seen = 0
  return {
    url,
    maps: `${url}/api/v1/namespaces/default/configmaps`,
    get received() {
      const lines = read().split('\n').slice(seen, -1)
      seen += lines.length
      received.push(...lines)
      return received
    },
    close,
  }
}
