/**
 * Gives each vitest test its own mock server.
 *
 * Use this {@link test} in place of vitest's. The server is the fixture `kube`.
 *
 * @see [Test set-up](../../../../docs/testing/setup.md) and [Writing tests](../../../../docs/testing/writing-tests.md)
 *
 * @module
 */

import type { TestAPI } from 'vitest'
import { interceptProcess } from './msw/node/intercept.ts'
import { processRouter } from './msw/node/router.ts'
import { checkRuntime } from './runtime.ts'
import { createTest, type KubeFixture } from './vitest/fixture.ts'

export type { KubeMatchers } from './matchers.ts'
export type { KubeFixture }

checkRuntime('The kube fixture', process.versions)

/**
 * vitest's `test`, with a new Kubernetes API server for every test. Importing it also blocks Kubernetes requests
 * outside tests, so that none reaches a real cluster.
 *
 * Blocking lasts until the worker exits, and follows the rules of `blockRealClusters`. If a module sends requests as it
 * loads, import the fixture before it.
 *
 * A test gets a server even if it does not destructure `kube`. That server also receives the requests of the test's
 * `beforeEach`, `afterEach` and `onTestFinished` hooks.
 *
 * A failed test does not affect the servers of later tests. A retry gets a new server too, with one exception. If an
 * `afterEach` hook fails, vitest 4.0 and older reuse the test's fixtures for its retry, including the server.
 *
 * In the jsdom environment of vitest 3 and older, Node 24 rejects the signal of `new AbortController()`. FreshRead's
 * client and interception convert such signals. Your own `fetch(url, { signal })` still fails there with `Expected
 * signal`, and so do HTTP requests to a simulated container. If you need those, upgrade to vitest 4 or switch to
 * happy-dom.
 *
 * @example
 * ```ts
 * import { test } from '@freshread/mock-server/vitest'
 *
 * test('survives a stalled cache', async ({ kube }) => {
 *   kube.control.freeze()
 *   …
 * })
 * ```
 */
export const test: TestAPI<KubeFixture> = createTest(processRouter, interceptProcess)
