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
 * @example
 * ```ts
 * import { test } from '@freshread/mock-server/vitest'
 *
 * test('survives a stalled cache', async ({ kube }) => {
 *   kube.control.freeze()
 *   …
 * })
 * ```
 * @remarks
 * Blocking lasts until the worker exits, and follows the rules of `blockRealClusters`. If a module sends requests as it
 * loads, import the fixture before that module.
 *
 * @see {@link KubeFixture.kube} for hooks, retries and jsdom
 */
export const test: TestAPI<KubeFixture> = createTest(processRouter, interceptProcess)
