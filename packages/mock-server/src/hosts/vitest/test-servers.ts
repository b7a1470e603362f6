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
  /** Whether the user supplied the server through the `server` option. Such a server stays open after the test. */
  readonly isShared: boolean
  readonly server: InterceptedServer
  readonly baseUrl: SetupOptions['baseUrl']
  isUsed: boolean
}

/** The servers of the running tests. */
export class TestServers {
  readonly #byTask = new Map<Task, TestServer>()

  /**
   * Registers a test's server, and returns the function for the fixture's teardown. The server closes only when both
   * that function and the test's `onTestFinished` hooks have run. They can run in either order: teardown normally comes
   * first, but comes last if an `aroundEach` hook uses the fixture.
   */
  add(
    context: Pick<TestContext, 'task' | 'signal' | 'onTestFailed' | 'onTestFinished'>,
    server: TestServer,
  ): () => Promise<void> {
    const { task, signal, onTestFailed, onTestFinished } = context
    // The callbacks below find the server through this map instead of capturing it. vitest may keep the callbacks after
    // the test, so a captured server would leak.
    this.#byTask.set(task, server)
    let holders = 2
    let requests = ''
    let timerHint: string | undefined
    const checkTimers = (): void => void (timerHint ??= waitingTimerHint(this.#byTask.get(task)?.server))
    // Check for pending fake timers at the moment the test times out, before an `afterEach` hook restores the real
    // timers. The test's signal aborts at that moment.
    signal.addEventListener('abort', checkTimers)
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
      signal.removeEventListener('abort', checkTimers)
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
   * hook or another teardown fails.
   */
  async closeAbandoned(current: Task): Promise<void> {
    for (const task of this.#byTask.keys()) {
      if (task === current || hasFinished(task)) await this.#close(task)
    }
  }

  /**
   * Records that the test uses the `kube` fixture.
   *
   * @throws Error if a concurrent test uses the same address
   */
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
    // vitest keeps each test's context until the file ends, so remove the server from the context to free its memory.
    // Leave it there for a failed test, whose hooks may still need it.
    if (task.result?.state !== 'fail') Object.assign(task.context, { kube: undefined, kubeTestServer: undefined })
  }
}

/**
 * Whether a test's last attempt and all its hooks have run. vitest sets `result.state` before the hooks end, so this
 * function checks `result.duration` instead.
 */
export function hasFinished({ result }: Task): boolean {
  return result?.duration !== undefined || result?.state === 'skip'
}

function overlaps({ baseUrl: a }: TestServer, { baseUrl: b }: TestServer): boolean {
  return a === undefined || b === undefined || a === b
}
