import type { TestContext } from 'vitest'
import { printError } from '../../lib/terminal.ts'
import { serverBehind } from '../../server/kube-server.ts'
import { failureReport } from '../failure-report.ts'
import type { InterceptedServer } from '../msw/interception.ts'
import type { SetupOptions } from '../msw/setup.ts'
import { hasTimedOut, waitingTimerHint } from './waiting-timers.ts'

type Task = TestContext['task']

/** The server that every test gets, whether or not it destructures `kube`. */
export interface TestServer {
  /** The user passed the server as an option, so it outlasts the test. */
  readonly isShared: boolean
  readonly server: InterceptedServer
  readonly baseUrl: SetupOptions['baseUrl']
  isUsed: boolean
}

/** The servers of the running tests. */
export class TestServers {
  readonly #byTask = new Map<Task, TestServer>()

  /**
   * Keeps a server open until the test's `onTestFinished` hooks have run and the returned teardown function has been
   * called. Teardown comes first, unless an `aroundEach` hook uses the fixture.
   */
  add(
    context: Pick<TestContext, 'task' | 'signal' | 'onTestFailed' | 'onTestFinished'>,
    server: TestServer,
  ): () => Promise<void> {
    const { task, signal, onTestFailed, onTestFinished } = context
    // The callbacks below look the server up in this map. vitest may retain them, and a direct reference would leak the
    // server.
    this.#byTask.set(task, server)
    let holders = 2
    let requests = ''
    let timerHint: string | undefined
    const checkTimers = (): void => void (timerHint ??= waitingTimerHint(this.#byTask.get(task)?.server))
    // Check the timers at the timeout, before an `afterEach` hook restores them. From vitest 3.2, the signal aborts then.
    signal?.addEventListener('abort', checkTimers)
    const release = async (): Promise<void> => {
      if (--holders === 0) await this.#close(task)
    }
    // `onTestFinished` hooks run in reverse order of registration, so this one runs after the test's own hooks.
    onTestFinished(() => {
      const own = this.#byTask.get(task)
      if (task.result?.state === 'fail' && own !== undefined) {
        checkTimers()
        requests = failureReport(own.server)
      }
      signal?.removeEventListener('abort', checkTimers)
      return release()
    })
    onTestFailed(() => {
      if (requests === '') return
      const hint = timerHint !== undefined && hasTimedOut(task) ? `\n${timerHint}` : ''
      printError(`Last Kubernetes requests of the failed test:\n${requests}${hint}`)
    })
    return release
  }

  /**
   * Closes the servers that earlier tests or attempts left open. vitest can skip a fixture's teardown if an `afterEach`
   * hook or another teardown fails. Older versions also skip `onTestFinished` hooks after `skip()` and before a retry.
   */
  async closeAbandoned(current: Task): Promise<void> {
    for (const task of this.#byTask.keys()) {
      if (task === current || hasFinished(task)) await this.#close(task)
    }
  }

  /** @throws Error if a concurrent test uses the same address */
  markUsed(current: Task, own: TestServer): void {
    // Ignore finished tests. The set-up of a test that timed out can still add its server after `closeAbandoned` has run.
    const concurrent = [...this.#byTask].filter(([task]) => task !== current && !hasFinished(task))
    if (concurrent.some(([, other]) => other.isUsed && overlaps(own, other))) {
      throw new Error(
        'Concurrent tests cannot share a cluster address, because interception is process-wide. ' +
          'Give each test its own kubeOptions.baseUrl, or use createKubeServer().fetch.',
      )
    }
    own.isUsed = true
  }

  async #close(task: Task): Promise<void> {
    const own = this.#byTask.get(task)
    this.#byTask.delete(task)
    if (own !== undefined && !own.isShared) serverBehind(own.server)?.abandonDelayedRequests()
    await own?.server.close()
    // Release the server, because vitest keeps each context until the file ends. Keep it for a failed test, whose hooks
    // may still need it.
    if (task.result?.state !== 'fail') Object.assign(task.context, { kube: undefined, kubeTestServer: undefined })
  }
}

/**
 * Whether a test's last attempt and all its hooks have run. It checks `duration`, because `state` is set before the hooks
 * end.
 */
export function hasFinished({ result }: Task): boolean {
  return result?.duration !== undefined || result?.state === 'skip'
}

function overlaps({ baseUrl: a }: TestServer, { baseUrl: b }: TestServer): boolean {
  return a === undefined || b === undefined || a === b
}
