// The entry point of the lab's worker, which runs one experiment. The page ends the worker afterwards.
import { textOf } from './output.ts'
import { run } from './run.ts'
import type { Experiment } from './scenarios.ts'
import type { Update } from './transcripts.ts'

const report = (update: Update): void => postMessage(update)
const fail = (error: unknown): void => report({ kind: 'finished', problem: textOf(error) })

// The global function would reach the user's server. The code's own `fetch` variable hides it.
globalThis.fetch = () =>
  Promise.reject(new Error('The lab has no network. To call fetch(), choose the client “fetch”.'))
// Vite reports a failed dynamic import to `window`, whose absence would replace the error.
Object.assign(globalThis, { window: globalThis })

addEventListener('unhandledrejection', (event) => {
  event.preventDefault()
  fail(event.reason)
})
addEventListener('message', ({ data }: MessageEvent<Experiment>) => {
  run(data, report).then(() => report({ kind: 'finished' }), fail)
})
