import { fork, type ChildProcess } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Cost } from './run-case.ts'

/** The costs of a case's requests, or the reason why the case failed, such as exceeding its time or memory limit. */
export type Outcome = { readonly costs: readonly Cost[] } | { readonly failed: string }

/**
 * Runs cases in a child process. The process exits if a case exceeds its time or memory limit, and is then replaced.
 */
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

  /**
   * Sends `message`, if given, and resolves with the child's next message, or with a failure if the child exits first.
   */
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
