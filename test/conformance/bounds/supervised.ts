import { fork, type ChildProcess } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Cost } from './run-case.ts'

/** How a case ended that was given only so much time and memory. */
export type Outcome = { readonly costs: readonly Cost[] } | { readonly failed: string }

/** Runs cases in a process that ends, and is made anew, when one takes too much. */
export class SupervisedRunner {
  readonly #heapMiB: number
  #child: ChildProcess | undefined

  constructor(heapMiB: number) {
    this.#heapMiB = heapMiB
  }

  async run(name: string, bytes: number): Promise<Outcome> {
    this.#child ??= await this.#start()
    return this.#ask(this.#child, { name, bytes })
  }

  async #start(): Promise<ChildProcess> {
    const child = fork(fileURLToPath(new URL('child.ts', import.meta.url)), {
      execArgv: ['--conditions=@freshread/source', `--max-old-space-size=${this.#heapMiB}`],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    const started = await this.#ask(child)
    if ('failed' in started) throw new Error(`no process for cases: ${started.failed}`)
    return child
  }

  /** The next message of the process; it is gone when none comes. */
  #ask(child: ChildProcess, message?: object): Promise<Outcome> {
    return new Promise((resolve) => {
      const end = (outcome: Outcome): void => {
        child.removeAllListeners()
        resolve(outcome)
      }
      child.once('message', (outcome) => end(outcome as Outcome))
      child.once('exit', (code, signal) => {
        this.#child = undefined
        end({ failed: signal === 'SIGKILL' ? 'it takes all its time' : `the process ended: ${signal ?? code}` })
      })
      if (message !== undefined) child.send(message)
    })
  }

  close(): void {
    this.#child?.kill('SIGKILL')
    this.#child = undefined
  }
}
