import type { Reporter, TestModule } from 'vitest/node'
import { SKIP_MESSAGE } from '../support/external-tool.ts'

/** Prints the missing tools at the end of a run, and then the `N passed, N failed` line that CI and scripts read. */
export default class SummaryReporter implements Reporter {
  readonly #skipReasons = new Set<string>()

  // Collect the skip messages, because the main reporter hides the output of files that pass.
  onUserConsoleLog({ content }: { readonly content: string }): void {
    for (const line of content.split('\n')) if (line.startsWith(SKIP_MESSAGE)) this.#skipReasons.add(line)
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    let passed = 0
    let failed = errors.length
    let skipped = 0
    for (const module of modules) {
      if (module.state() === 'failed' && module.children.size === 0) failed++
      for (const test of module.children.allTests()) {
        const state = test.result().state
        if (state === 'passed') passed++
        else if (state === 'failed') failed++
        else if (!('runsInOtherTier' in test.meta())) skipped++
      }
    }
    process.once('exit', () => {
      for (const reason of this.#skipReasons) console.log(reason)
      console.log(`\n${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`)
    })
  }
}
