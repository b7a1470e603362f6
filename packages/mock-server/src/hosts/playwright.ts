/**
 * Gives each Playwright worker a mock server.
 *
 * Use this {@link test} and {@link expect} in place of Playwright's. The server is the fixture `kube`.
 *
 * @see [Testing your own UI](../../../../docs/testing/ui-tests.md#playwright)
 *
 * @module
 */

import { setImmediate, setTimeout } from 'node:timers/promises'
import {
  expect as baseExpect,
  test as base,
  type Expect,
  type PlaywrightTestArgs,
  type PlaywrightTestOptions,
  type PlaywrightWorkerArgs,
  type PlaywrightWorkerOptions,
  type TestType,
} from '@playwright/test'
import type { KubeServer } from '../server/kube-server.ts'
import { failureReport } from './failure-report.ts'
import { serve, type ServedKubeServer, type ServeOptions } from './http.ts'
import { type LoadOption, loadOnce } from './load-once.ts'
import { kubeMatchers } from './matchers.ts'

export type { LoadOption }

/** The fixtures that each test can use. */
export interface KubeFixture {
  /** The worker's server, in its initial state and with an empty journal. Give its `url` to the page. */
  kube: Omit<KubeServer, 'close'> & Omit<ServedKubeServer, 'server' | 'close'>
}

/** The worker-scoped fixtures, which all tests of a Playwright worker share. */
export interface KubeWorkerFixture {
  /** Options of `serve()`, and `load`. Set them under `use` in the configuration, or with `test.use()` at the top of a file. */
  kubeOptions: ServeOptions & LoadOption
  /**
   * The worker's server. Use it in your own worker-scoped fixtures, for example to start a backend with its
   * `kubeconfig`.
   */
  kubeServer: ServedKubeServer
}

/**
 * Playwright's `expect`, with the Kubernetes matchers.
 *
 * @example
 * await expect.poll(() => kube).toHaveReceivedRequest({ verb: 'watch', resource: 'pods' })
 */
export const expect: Expect<typeof kubeMatchers> = baseExpect.extend(kubeMatchers)

// Detect Playwright versions before 1.39, in which `expect.extend()` returns nothing.
if (expect === undefined) {
  throw new Error('The kube fixture needs Playwright 1.39 or later: npm install --save-dev @playwright/test@latest')
}

/**
 * Playwright's `test`, with one Kubernetes API server per worker, which is reset before every test.
 *
 * A failed test's report includes its last requests.
 *
 * @example
 * import { expect, test } from '@freshread/mock-server/playwright'
 *
 * test('lists namespaces', async ({ page, kube }) => {
 *   kube.control.lag(500)
 *   await page.addInitScript((url) => sessionStorage.setItem('cluster', url), kube.url)
 *   await page.goto('/')
 *   await expect(page.getByText('kube-system')).toBeVisible()
 * })
 */
export const test: TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & KubeFixture,
  PlaywrightWorkerArgs & PlaywrightWorkerOptions & KubeWorkerFixture
> = base.extend<KubeFixture, KubeWorkerFixture>({
  kubeOptions: [{}, { scope: 'worker', option: true }],
  kubeServer: [
    async ({ kubeOptions }, use) => {
      const { load, ...options } = kubeOptions
      const served = await serve(options)
      try {
        await loadOnce(served.server, load, options)
        await use(served)
      } finally {
        await served.close()
      }
    },
    { scope: 'worker' },
  ],
  kube: [
    async ({ kubeServer, kubeOptions }, use, testInfo) => {
      const { load, ...options } = kubeOptions
      const { server, close: _, ...address } = kubeServer
      await server.reset()
      await loadOnce(server, load, options)
      await letClientsSeeClosedSockets()
      // A page that outlives its test reopens its watches during that wait.
      server.journal.clear()
      server.audit.clear()
      await use({ ...server, ...address })
      if (testInfo.status === 'failed' || testInfo.status === 'timedOut') {
        await testInfo.attach('Last Kubernetes requests', { body: failureReport(server), contentType: 'text/plain' })
      }
    },
    // Run this fixture for every test, because a test's page can reach the server even if the test does not use `kube`.
    { auto: true },
  ],
})

/** Waits for keep-alive pools to notice that `reset()` closed their connections. Otherwise their next request would fail. */
async function letClientsSeeClosedSockets(): Promise<void> {
  await setTimeout(10)
  // Also wait for the next I/O poll, because on a busy machine the timer can fire before Node has polled the sockets.
  await setImmediate()
}
