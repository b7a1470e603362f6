import { once } from 'node:events'
import { parentPort, Worker, workerData } from 'node:worker_threads'
import type { ServedKubeServer } from '../hosts/http.ts'
import type { ServerFlags } from './server-flags.ts'

/*
 * The stack size of the server's Worker thread. kube-apiserver accepts objects nested 10,000 levels deep, and walking
 * them needs more stack than Node's main thread has. Only a Worker's stack size can be set, so `serve` runs the whole
 * server, including its listening socket, on one Worker. The main thread handles signals and never sees a request.
 */
const STACK_SIZE_MB = 256

type RunningServer = Omit<ServedKubeServer, 'server' | 'kubeconfigFor'>

interface ThreadData {
  readonly flags: ServerFlags
  readonly stderrIsTTY: boolean
}

/**
 * Starts the server on a Worker thread. The Worker runs the module `entry`, which must call {@link runServerThread}.
 */
export async function startServerThread(entry: URL, flags: ServerFlags): Promise<RunningServer> {
  const worker = new Worker(entry, {
    workerData: { flags, stderrIsTTY: process.stderr.isTTY } satisfies ThreadData,
    resourceLimits: { stackSizeMb: STACK_SIZE_MB },
    stdin: flags.load?.includes('-') ?? false,
  })
  if (worker.stdin !== null) process.stdin.pipe(worker.stdin)
  const [address] = (await once(worker, 'message')) as [Omit<RunningServer, 'close'>]
  return {
    ...address,
    async close() {
      worker.postMessage('close', [])
      await once(worker, 'message')
    },
  }
}

export async function runServerThread(): Promise<void> {
  const { flags, stderrIsTTY } = workerData as ThreadData
  const parent = parentPort!
  process.stderr.isTTY = stderrIsTTY
  const closeRequested = once(parent, 'message')
  const { startServer } = await import('./start-server.ts')
  const {
    server: _server,
    kubeconfigFor: _kubeconfigFor,
    close,
    ...address
  } = await startServer(flags).finally(flushOutput)
  parent.postMessage(address, [])
  await closeRequested
  await close().finally(flushOutput)
  parent.postMessage('closed', [])
}

/** Waits until stdout and stderr are flushed. A Worker's output is asynchronous, so it is lost if the process exits first. */
async function flushOutput(): Promise<void> {
  await Promise.all(
    [process.stdout, process.stderr].map((stream) => new Promise((resolve) => stream.write('', resolve))),
  )
}
