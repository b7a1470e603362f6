import { expect, test as base, type TestAPI, type TestContext } from 'vitest'
import { kubeMatchers } from '../matchers.ts'
import { guardRoute } from '../msw/guard.ts'
import type { Intercept, InterceptedServer } from '../msw/interception.ts'
import { urlMatcher } from '../msw/match.ts'
import type { RequestRouter, Route } from '../msw/router.ts'
import { setUp, type SetupOptions } from '../msw/setup.ts'

const OLD_VITEST = 'The kube fixture needs a newer vitest: npm install --save-dev vitest@latest'

/** The fixture's additions to the test context. */
export interface KubeFixture {
  /** Server options, for `test.extend({ kubeOptions: … })`. */
  kubeOptions: SetupOptions
  /** A new Kubernetes API server that every HTTP client of the process talks to. It is closed after the test. */
  kube: InterceptedServer
}

/** The server that every test gets, whether or not it destructures `kube`. */
interface TestServer {
  readonly server: InterceptedServer
  readonly baseUrl: SetupOptions['baseUrl']
  isUsed: boolean
}

/** Creates the `test` function, and blocks Kubernetes requests outside tests for as long as the worker lives. */
export function createTest(
  router: RequestRouter,
  prepare: (rank: Route['rank']) => Promise<Intercept>,
): TestAPI<KubeFixture> {
  if (base.extend === undefined) throw new Error(OLD_VITEST)
  expect.extend(kubeMatchers)
  const running = new Set<TestServer>()
  let lastOptions: SetupOptions = {}
  router.add(guardRoute(router, (url) => wasIntercepted(lastOptions, url)))

  return base.extend<KubeFixture & { kubeTestServer: TestServer }>({
    kubeOptions: {},
    kubeTestServer: [
      async ({ kubeOptions, onTestFailed, onTestFinished }, use) => {
        const usage = { isUsed: false }
        const rank: Route['rank'] = () => (usage.isUsed ? 'explicit' : 'implicit')
        const server = await setUp('setupKubeServer', kubeOptions, () => prepare(rank))
        const own = Object.assign(usage, { server, baseUrl: kubeOptions.baseUrl })
        lastOptions = kubeOptions
        running.add(own)
        const report = { text: '' }
        onTestFailed(printer(report))
        onTestFinished(releaseServer)
        await use(own)
        report.text = server.journal.format()
        running.delete(own)
        await server.close()
      },
      { auto: true },
    ],
    kube: async ({ kubeTestServer: own }, use) => {
      // A vitest without automatic fixtures passes on their declaration as the value.
      if (Array.isArray(own)) throw new Error(OLD_VITEST)
      if ([...running].some((other) => other.isUsed && overlaps(own, other))) {
        throw new Error(
          'Concurrent tests cannot share a cluster address, because interception is process-wide. ' +
            'Give each test its own kubeOptions.baseUrl, or use createKubeServer().fetch.',
        )
      }
      own.isUsed = true
      await use(own.server)
    },
  }) as unknown as TestAPI<KubeFixture>
}

/** A function of its own, so that the callback that vitest keeps does not retain the server. */
function printer(report: { readonly text: string }): () => void {
  return () => {
    if (report.text !== '') console.error(`Last Kubernetes requests of the failed test:\n${report.text}`)
  }
}

/** vitest keeps each test's context until the file ends. A failed test's callbacks may still need the server. */
function releaseServer({ task }: TestContext): void {
  if (task.result?.state !== 'fail') Object.assign(task.context, { kube: undefined, kubeTestServer: undefined })
}

function overlaps({ baseUrl: a }: TestServer, { baseUrl: b }: TestServer): boolean {
  return a === undefined || b === undefined || a === b
}

/** Whether a test with these options kept `url` off the network. Its late requests must not get there either. */
function wasIntercepted({ baseUrl, clusters = [], onUnhandledRequest }: SetupOptions, url: URL): boolean {
  const addresses = [baseUrl, ...clusters.map((cluster) => cluster.baseUrl)].filter((one) => one !== undefined)
  return onUnhandledRequest === 'error' || addresses.some((address) => urlMatcher(address)(url) !== undefined)
}
