import type { Reporter, TestModule, TestSpecification } from 'vitest/node'

const FILES_PER_LINE = 25

/** Prints how many files have finished, because the main reporter prints nothing for files that pass. */
export default class ProgressReporter implements Reporter {
  #total = 0
  #finished = 0
  #failing = 0

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#total = files.length
    this.#finished = 0
    this.#failing = 0
  }

  onTestModuleEnd(module: TestModule): void {
    this.#finished++
    if (!module.ok()) this.#failing++
    if (this.#finished % FILES_PER_LINE !== 0) return
    const failures = this.#failing > 0 ? `, ${this.#failing} with failures` : ''
    console.log(`Finished ${this.#finished} of ${this.#total} test files${failures}`)
  }
}
