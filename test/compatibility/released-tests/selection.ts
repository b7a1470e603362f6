// Every test file of a release runs if it imports only public values and test helpers. These lists adjust that rule.

/**
 * A test that is skipped because it uses internals. `title` is a part of its full title. The file's other tests still
 * run.
 */
export type SkippedTest = readonly [file: string, title: string, reason: string]

export interface Selection {
  readonly release: string
  /** Paths outside the packages that the tests read. From 0.7.0 on, they must include `test/support`. */
  readonly supportPaths: readonly string[]
  /** Internal values that tests use for set-up or to read results. They are taken from the release. */
  readonly testHelpers: Readonly<Record<string, readonly string[]>>
  /** Files that cannot run against a tarball, with the reason. */
  readonly excludedFiles: Readonly<Record<string, string>>
  readonly skippedTests: readonly SkippedTest[]
  /** Files that need their own process, although their release ran them in a shared one. */
  readonly isolatedFiles?: readonly string[]
  /** Tests that run without a type check, because they or their support code mix public and internal types. */
  readonly untypedFiles: readonly RegExp[]
}

const client = 'packages/client/src'
const server = 'packages/mock-server/src'

const MOCKS_A_MODULE = "vi.mock() does not reach an installed package's imports"
const RELOADS_A_MODULE = 'Reloads a source module'
const DRIVES_BROWSERS = "Needs the workspace's bundler and browser drivers"
const READS_SERVICE_ACCOUNT =
  "Redirects the path by spying on an internal call, and would otherwise read the machine's own service account"

const CACHER_TESTS = /core.src.(cacher|delegator)/

const testHelpers: Selection['testHelpers'] = {
  [`${client}/lib/clock.ts`]: ['delay'],
  [`${server}/apiserver/endpoints/wire/header-text.ts`]: ['headerText'],
  [`${server}/apiserver/endpoints/wire/protobuf/envelope.ts`]: ['decodeProtobuf'],
  [`${server}/cluster/controllers/common/counts.ts`]: ['sumOf'],
  [`${server}/cluster/framework/errors.ts`]: ['ignoreStatus'],
  [`${server}/cluster/framework/objects.ts`]: ['hasCondition'],
  [`${server}/cluster/framework/resources.ts`]: ['API_VERSIONS'],
  [`${server}/hosts/kubeconfig.ts`]: ['kubeconfigFor'],
  [`${server}/hosts/node/certificate.ts`]: ['authoritiesOf', 'makeCertificate'],
}

const skippedTests: readonly SkippedTest[] = [
  [`${client}/api/transport.test.ts`, 'sends a token as a subprotocol', 'Calls globalWebSocket'],
  [`${client}/integrations/connect.test.ts`, 'opens WebSockets with', 'Calls connectionOptions'],
  [`${client}/integrations/connect.test.ts`, "uses the pod's service account", READS_SERVICE_ACCOUNT],
  [`${client}/protocol/request-path.test.ts`, 'withResourceVersion', 'Calls withResourceVersion'],
  [`${server}/cluster/cluster.test.ts`, 'works over any fetch', 'Creates a ComponentManager'],
  [`${server}/cluster/kubelet/kubelet.test.ts`, '> matches ', 'Creates an ImageRegistry'],
  [`${server}/control/access.test.ts`, 'redaction covers every', 'Calls redactHeaders'],
  [`${server}/hosts/msw/answers-arrive.test.ts`, 'is a Status all the same', 'Calls fetchThrough'],
  [`${server}/hosts/msw/test-suites.test.ts`, 'even if it closes synchronously', 'Calls idle-sockets.ts'],
]

const release51fb0dd: Selection = {
  release: '51fb0dd',
  supportPaths: ['scripts', 'test/setup', 'test/conformance', 'test/compatibility'],
  testHelpers: {
    ...testHelpers,
    [`${client}/api/websocket.ts`]: ['globalWebSocket'],
    [`${client}/lib/deadline.ts`]: ['abortable'],
    [`${client}/lib/signal.ts`]: ['standardSignal'],
    [`${client}/protocol/json-lines.ts`]: ['textLines'],
  },
  excludedFiles: {
    'packages/core/src/clock.test.ts': RELOADS_A_MODULE,
    [`${server}/hosts/msw/handlers-msw2.test.ts`]: MOCKS_A_MODULE,
  },
  skippedTests: [
    ...skippedTests,
    [`${client}/cache/wait-for.test.ts`, 'ignores a condition from an earlier', 'Calls hasCondition'],
    [`${client}/cache/wait-for.test.ts`, 'judges ', 'Calls rolloutStatusOf'],
    [`${client}/cache/wait-for.test.ts`, 'treats an object without a status', 'Calls hasCondition'],
    [`${client}/cache/wait-for.test.ts`, 'describes ', 'Calls describeState'],
    [`${client}/integrations/connect.test.ts`, 'stops waiting for a login', 'Spies on CredentialCache'],
    [`${client}/session/pinning.test.ts`, 'pins at the newest version that a cache', 'Calls trackerOf'],
    [`${server}/cluster/cluster.test.ts`, 'does not spin while it waits', 'Spies on ComponentManager'],
  ],
  untypedFiles: [CACHER_TESTS],
}

const release010: Selection = {
  release: 'v0.1.0',
  supportPaths: release51fb0dd.supportPaths,
  testHelpers: {
    ...release51fb0dd.testHelpers,
    [`${client}/api/access/decision-cache.ts`]: ['ALLOW_TTL_MS'],
    [`${client}/api/transport/read-stream.ts`]: ['readStream'],
    [`${client}/api/transport/reply.ts`]: ['watchEvents'],
    [`${client}/api/transport/websocket.ts`]: ['globalWebSocket'],
    [`${client}/cache/store/object-key.ts`]: ['storeKey'],
    [`${client}/cache/views/view-of-informers.ts`]: ['acceptingSharedParts'],
    [`${client}/lib/digest.ts`]: ['digest'],
    [`${client}/operator/shard-assignment.ts`]: ['shardOf'],
    [`${client}/protocol/json-lines.ts`]: ['textLines', 'textOf'],
    [`${client}/protocol/shard-selector.ts`]: ['isInShard', 'parseShardSelector'],
    [`${client}/protocol/timestamp.ts`]: ['timestamp'],
    [`${client}/session/token/token.ts`]: ['decodeToken'],
    [`${server}/apiserver/patch/json-patch.ts`]: ['patchJson'],
    [`${server}/cluster/controllers/deployment/revisions.ts`]: ['REVISION'],
  },
  excludedFiles: {
    'packages/client/test/tanstack-query-5.0.vite.test.ts': MOCKS_A_MODULE,
    'packages/core/src/clock.vite.test.ts': RELOADS_A_MODULE,
    [`${server}/hosts/msw/handlers-msw2.vite.test.ts`]: MOCKS_A_MODULE,
  },
  skippedTests: [
    [`${client}/api/resource/discovery.test.ts`, 'keeps nothing of a version', 'Calls transportOf'],
    [`${client}/api/transport/transport.test.ts`, 'sends a token as a subprotocol', 'Calls globalWebSocket'],
    [`${client}/cache/views/namespace-selector-view.test.ts`, 'keeps no history of the other', 'Calls trackerOf'],
    [`${client}/cache/wait/wait-for.test.ts`, 'ignores a condition from an earlier', 'Calls hasCondition'],
    [`${client}/cache/wait/wait-for.test.ts`, 'judges ', 'Calls rolloutStatusOf'],
    [`${client}/cache/wait/wait-for.test.ts`, 'treats an object without a status', 'Calls hasCondition'],
    [`${client}/cache/wait/wait-for.test.ts`, 'describes ', 'Calls describeState'],
    [`${client}/controller/scheduling.test.ts`, 'the queue loses no key', 'Creates a WorkQueue'],
    [
      `${client}/extension/manifests/operator-manifests.test.ts`,
      "fit runOperator's defaults",
      'Calls resolveOperatorSettings',
    ],
    [`${client}/integrations/connect.vite.test.ts`, 'opens WebSockets with', 'Calls connectionOptions'],
    [`${client}/integrations/connect.vite.test.ts`, "uses the pod's service account", READS_SERVICE_ACCOUNT],
    [`${client}/integrations/connect.vite.test.ts`, 'stops waiting for a login', 'Spies on CredentialCache'],
    [`${client}/integrations/connect.vite.test.ts`, 'an operator counts a second client', 'Calls isRefusalOfOther'],
    [`${client}/integrations/connect.vite.test.ts`, 'a write whose term has ended', 'Calls registerTerm'],
    [`${client}/operator/shards.test.ts`, 'is even, and the same for any order', 'Calls assignShards'],
    [`${client}/operator/shards.test.ts`, 'of keys to shards never changes', 'Tests shardOf, a test helper here'],
    [`${client}/protocol/request-path.test.ts`, 'withResourceVersion', 'Calls withResourceVersion'],
    [`${client}/session/request/pinning.test.ts`, 'pins at the newest version that a cache', 'Calls trackerOf'],
    [`${client}/session/tracker/cache-lag.test.ts`, 'CacheLag >', 'Creates a CacheLag'],
    ['packages/client/test/connect-interception.test.ts', 'off earlier HTTP/2 connections', 'Creates an HttpClient'],
    ['packages/client/test/identities.test.ts', 'an access review agrees with the read', 'Calls authorize'],
    ['packages/client/test/resource-schemas.test.ts', 'the schema of every built-in type', 'Reads SCHEMAS'],
    ['packages/client/test/zod-4.2.vite.test.ts', 'schemas >', 'Calls structuralSchema'],
    [`${server}/cluster/cluster.slow.test.ts`, 'does not spin while it waits', 'Spies on ComponentManager'],
    [`${server}/cluster/cluster.slow.test.ts`, 'works over any fetch', 'Creates a ComponentManager'],
    [`${server}/cluster/kubelet/kubelet.slow.test.ts`, '> matches ', 'Creates an ImageRegistry'],
    [`${server}/cluster/scheduler/scheduler.test.ts`, 'counts sidecars', 'Calls podRequests'],
    [`${server}/control/access.test.ts`, 'redaction covers every', 'Calls redactHeaders'],
    [`${server}/hosts/msw/answers-arrive.test.ts`, 'is a Status all the same', 'Calls fetchThrough'],
    [`${server}/hosts/msw/test-suites.test.ts`, 'even if it closes synchronously', 'Calls idle-sockets.ts'],
  ],
  untypedFiles: [CACHER_TESTS, /client.test.behaviours\./, /legacy-exchange/, /zod-4\.2/],
}

const release020: Selection = {
  ...release010,
  release: 'v0.2.0',
  testHelpers: {
    ...release010.testHelpers,
    [`${server}/hosts/node/certificate.ts`]: ['authoritiesOf', 'makeAdminCertificate', 'makeCertificate'],
  },
  skippedTests: [
    ...release010.skippedTests,
    [`${client}/protocol/request-path.test.ts`, 'asksForStream >', 'Calls asksForStream'],
    ['packages/mock-server/test/certificate-signer.test.ts', 'loads without Node', RELOADS_A_MODULE],
  ],
  // This file counts global timers for two real seconds, and work left over from other files could set some.
  isolatedFiles: [`${client}/cache/wait/failure-cause.test.ts`],
  untypedFiles: [...release010.untypedFiles, /kind-preset|certificate-signer|lost-response/],
}

const release030: Selection = {
  ...release020,
  release: 'v0.3.0',
  testHelpers: {
    ...release020.testHelpers,
    [`${server}/apiserver/wire/header-text.ts`]: ['headerText'],
    [`${server}/apiserver/wire/protobuf/envelope.ts`]: ['decodeProtobuf'],
  },
  excludedFiles: {
    ...release020.excludedFiles,
    'packages/client/test/browsers/browsers.test.ts': DRIVES_BROWSERS,
    'packages/mock-server/test/browsers/browsers.test.ts': DRIVES_BROWSERS,
    [`${server}/hosts/msw/handlers-old-msw.vite.test.ts`]: MOCKS_A_MODULE,
  },
  isolatedFiles: [],
}

const release040: Selection = {
  ...release030,
  release: 'v0.4.0',
  excludedFiles: {
    ...release030.excludedFiles,
    'packages/mock-server/test/browsers/msw.test.ts': DRIVES_BROWSERS,
    [`${server}/hosts/msw/outage.vite.test.ts`]: MOCKS_A_MODULE,
    [`${server}/hosts/msw/own-server-msw2.7.vite.test.ts`]: MOCKS_A_MODULE,
    [`${server}/hosts/msw/own-server-msw2.vite.test.ts`]: MOCKS_A_MODULE,
  },
  skippedTests: [
    ...release030.skippedTests.map(([file, ...rest]): SkippedTest => [
      file.replace('integrations/connect', 'integrations/client-node/connect'),
      ...rest,
    ]),
    [`${client}/session/tracker/cache-lag.test.ts`, 'nextLag >', 'Calls nextLag'],
    [`${server}/control/outages.test.ts`, 'refuses requests without recording', 'Calls failureReport'],
    [`${server}/server/custom-kinds.test.ts`, 'report', 'Calls failureReport'],
  ],
}

const release050: Selection = {
  ...release040,
  release: 'v0.5.0',
  excludedFiles: {
    ...release040.excludedFiles,
    [`${client}/node/http/node-http.slow.test.ts`]:
      "Checks Node's loaded modules, for an optimization that broke vi.mock()",
  },
  skippedTests: release040.skippedTests.map(([file, ...rest]): SkippedTest => [
    file.replace('cache/wait/', 'workloads/wait/'),
    ...rest,
  ]),
}

const release060: Selection = {
  ...release050,
  release: 'v0.6.0',
  excludedFiles: {
    ...release040.excludedFiles,
    [`${client}/node/http/mocked-http.vite.test.ts`]: MOCKS_A_MODULE,
    [`${server}/hosts/msw/handlers-old-node.vite.test.ts`]: MOCKS_A_MODULE,
  },
}

function movedIn070(file: string): string {
  return file
    .replace('test/connect-interception', 'test/connections/connect-interception')
    .replace('test/identities', 'test/identities/identities.real')
    .replace('test/resource-schemas', 'test/resources/resource-schemas.real')
    .replace('test/tanstack-query', 'test/integrations/tanstack-query')
    .replace('test/zod', 'test/resources/zod')
}

const release070: Selection = {
  ...release060,
  release: 'v0.7.0',
  supportPaths: [...release060.supportPaths, 'test/support'],
  excludedFiles: {
    ...Object.fromEntries(Object.entries(release060.excludedFiles).map(([file, reason]) => [movedIn070(file), reason])),
    'packages/client/test/browsers/cross-origin.test.ts': DRIVES_BROWSERS,
    [`${client}/node/copy/file-systems.vite.test.ts`]: MOCKS_A_MODULE,
  },
  skippedTests: release060.skippedTests.map(([file, ...rest]): SkippedTest => [movedIn070(file), ...rest]),
  untypedFiles: [...release060.untypedFiles, /session-matrix/],
}

function movedIn080(file: string): string {
  return file
    .replace('request/pinning', 'request/read/pinning')
    .replace('control/access', 'control/routes/access')
    .replace('control/outages', 'control/faults/outages')
}

const release080: Selection = {
  ...release070,
  release: 'v0.8.0',
  testHelpers: { ...release070.testHelpers, [`${client}/api/transport/websocket/websocket.ts`]: ['globalWebSocket'] },
  skippedTests: release070.skippedTests.map(([file, ...rest]): SkippedTest => [movedIn080(file), ...rest]),
}

/**
 * The tests to run for each release, newest first. A file that is identical in several releases runs only for the
 * newest.
 */
export const selections: readonly Selection[] = [
  release080,
  release070,
  release060,
  release050,
  release040,
  release030,
  release020,
  release010,
  {
    ...release51fb0dd,
    release: 'cf41204',
    testHelpers: {
      ...release51fb0dd.testHelpers,
      [`${client}/api/decision-cache.ts`]: ['ALLOW_TTL_MS'],
      [`${client}/cache/object-key.ts`]: ['storeKey'],
      [`${client}/operator/shard-assignment.ts`]: ['shardOf'],
      [`${client}/protocol/shard-selector.ts`]: ['isInShard', 'parseShardSelector'],
    },
    skippedTests: [
      ...release51fb0dd.skippedTests,
      [`${client}/cache/namespace-selector-view.test.ts`, 'keeps no history of the other', 'Calls internalsOf'],
      [`${client}/controller/scheduling.test.ts`, 'the queue loses no key', 'Creates a WorkQueue'],
      [`${client}/operator/shards.test.ts`, 'is even, and the same for any order', 'Calls assignShards'],
      [`${client}/operator/shards.test.ts`, 'of keys to shards never changes', 'Tests shardOf, a test helper here'],
      [`${client}/session/cache-lag.test.ts`, 'CacheLag >', 'Creates a CacheLag'],
      ['packages/client/test/identities.test.ts', 'an access review agrees with the read', 'Calls authorize'],
    ],
  },
  release51fb0dd,
  {
    release: 'd513c27',
    supportPaths: ['scripts', 'compatibility', 'conformance'],
    testHelpers,
    excludedFiles: {
      'packages/core/src/cacher/yield-macrotask.test.ts': RELOADS_A_MODULE,
      [`${server}/hosts/msw/handlers-msw2.test.ts`]: MOCKS_A_MODULE,
    },
    skippedTests: [
      ...skippedTests,
      [`${client}/runtime/wait-for.test.ts`, 'ignores a condition from an earlier', 'Calls hasCondition'],
      [`${client}/runtime/wait-for.test.ts`, 'judges ', 'Calls rolloutStatusOf'],
    ],
    untypedFiles: [CACHER_TESTS],
  },
]
