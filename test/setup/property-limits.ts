// vitest runs a setup file again for each test file of a shared process, and fast-check cannot uninstall a plugin.
// The plugins are therefore in this module, which runs once.
import { type UniversalPlugin, installGlobalPlugin, interruptAfterTimeLimit, timeout } from 'fast-check'

let testTimeoutMs = 0

/** Sets the time limit from which later properties derive theirs. 0 means no limit. */
export function setTestTimeout(ms: number): void {
  testTimeoutMs = ms
}

function limit(plugin: (ms: number) => UniversalPlugin, share: number): UniversalPlugin {
  return (index, store) => (testTimeoutMs > 0 ? plugin(testTimeoutMs * share)(index, store) : {})
}

/** Unlike the `failOnInterrupt` option, this also covers a time limit that a test sets itself. */
const failIfInterrupted: UniversalPlugin = () => ({
  onAllRunsComplete({ interrupted, failed, numRuns, seed }) {
    if (interrupted && !failed) throw new Error(`Property interrupted after ${numRuns} tests\n{ seed: ${seed} }`)
  },
})

// Make fast-check time out before vitest does, because only fast-check reports the input on which a property hangs.
// 'post' puts the limits inside a property's own plugins, so its `afterEach` also runs after a timeout.
installGlobalPlugin(limit(interruptAfterTimeLimit, 0.9), 'post')
installGlobalPlugin(limit(timeout, 0.5), 'post')
installGlobalPlugin(failIfInterrupted, 'post')
