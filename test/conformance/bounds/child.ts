// Runs cases for cli.ts in a child process, because a case may run out of memory or hang.
import { Worker } from 'node:worker_threads'
import { allCases } from './cases.ts'
import { CaseRunner } from './run-case.ts'

/** The CPU time limit for all requests of one case together. */
const LIMIT_MS = 20_000

const cases = new Map(allCases().map((one) => [one.name, one]))
const runner = new CaseRunner()
const watchdog = new Worker(new URL('watchdog.ts', import.meta.url), { workerData: LIMIT_MS })

process.on('message', ({ name, bytes }: { readonly name: string; readonly bytes: number }) => {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin
  watchdog.postMessage('begin')
  runner.run(cases.get(name)!, bytes).then(
    (costs) => process.send!({ costs }),
    (error: unknown) => process.send!({ failed: String(error instanceof Error ? error.stack : error) }),
  )
})
process.send!({ ready: true })
