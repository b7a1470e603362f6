// Every test file of the last release runs if it imports only public values and test helpers. These lists adjust that
// rule. Their paths are those of the release.

/**
 * A test that is skipped because it uses internals. `title` is a part of its full title. The file's other tests still
 * run.
 */
export type SkippedTest = readonly [file: string, title: string, reason: string]

const client = 'packages/client/src'
const server = 'packages/mock-server/src'

const MOCKS_A_MODULE = "vi.mock() does not reach an installed package's imports"
const RELOADS_A_MODULE = 'Reloads a source module'
const DRIVES_BROWSERS = "Needs the workspace's bundler and browser drivers"
const READS_SERVICE_ACCOUNT =
  "Redirects the path by spying on an internal call, and would otherwise read the machine's own service account"

/** Paths outside the packages that the tests read. */
export const supportPaths: readonly string[] = [
  'scripts',
  'test/setup',
  'test/conformance',
  'test/compatibility',
  'test/support',
]

/** Internal values that tests use for set-up or to read results. They are taken from the release. */
export const testHelpers: Readonly<Record<string, readonly string[]>> = {
  [`${client}/api/access/decision-cache.ts`]: ['ALLOW_TTL_MS'],
  [`${client}/api/transport/read-stream.ts`]: ['readStream'],
  [`${client}/api/transport/reply.ts`]: ['watchEvents'],
  [`${client}/api/transport/websocket/websocket.ts`]: ['globalWebSocket'],
  [`${client}/cache/store/object-key.ts`]: ['storeKey'],
  [`${client}/cache/views/view-of-informers.ts`]: ['acceptingSharedParts'],
  [`${client}/lib/clock.ts`]: ['delay'],
  [`${client}/lib/deadline.ts`]: ['abortable'],
  [`${client}/lib/digest.ts`]: ['digest'],
  [`${client}/lib/signal.ts`]: ['standardSignal'],
  [`${client}/operator/shard-assignment.ts`]: ['shardOf'],
  [`${client}/protocol/json-lines.ts`]: ['textOf'],
  [`${client}/protocol/shard-selector.ts`]: ['isInShard', 'parseShardSelector'],
  [`${client}/protocol/timestamp.ts`]: ['timestamp'],
  [`${client}/session/token/token.ts`]: ['decodeToken'],
  [`${server}/apiserver/patch/json-patch.ts`]: ['patchJson'],
  [`${server}/apiserver/wire/header-text.ts`]: ['headerText'],
  [`${server}/apiserver/wire/protobuf/envelope.ts`]: ['decodeProtobuf'],
  [`${server}/cluster/controllers/common/counts.ts`]: ['sumOf'],
  [`${server}/cluster/controllers/deployment/revisions.ts`]: ['REVISION'],
  [`${server}/cluster/framework/errors.ts`]: ['ignoreStatus'],
  [`${server}/cluster/framework/objects.ts`]: ['hasCondition'],
  [`${server}/cluster/framework/resources.ts`]: ['API_VERSIONS'],
  [`${server}/hosts/kubeconfig.ts`]: ['kubeconfigFor'],
  [`${server}/hosts/node/certificate.ts`]: ['authoritiesOf', 'makeAdminCertificate', 'makeCertificate'],
}

/** Files that cannot run against a tarball, with the reason. */
export const excludedFiles: Readonly<Record<string, string>> = {
  [`${client}/node/copy/file-systems.vite.test.ts`]: MOCKS_A_MODULE,
  [`${client}/node/http/mocked-http.vite.test.ts`]: MOCKS_A_MODULE,
  'packages/client/test/browsers/back.test.ts': DRIVES_BROWSERS,
  'packages/client/test/browsers/browsers.test.ts': DRIVES_BROWSERS,
  'packages/client/test/browsers/cross-origin.test.ts': DRIVES_BROWSERS,
  'packages/client/test/browsers/http-cache.test.ts': DRIVES_BROWSERS,
  'packages/client/test/browsers/keepalive.test.ts': DRIVES_BROWSERS,
  'packages/client/test/connections/comparison-exit.test.ts':
    "Its child process replaces the transport's internal clock",
  'packages/client/test/integrations/tanstack-query-5.0.vite.test.ts': MOCKS_A_MODULE,
  'packages/core/src/clock.vite.test.ts': RELOADS_A_MODULE,
  [`${server}/hosts/msw/handlers-msw2.vite.test.ts`]: MOCKS_A_MODULE,
  [`${server}/hosts/msw/handlers-old-msw.vite.test.ts`]: MOCKS_A_MODULE,
  [`${server}/hosts/msw/handlers-old-node.vite.test.ts`]: MOCKS_A_MODULE,
  [`${server}/hosts/msw/outage.vite.test.ts`]: MOCKS_A_MODULE,
  [`${server}/hosts/msw/own-server-msw2.7.vite.test.ts`]: MOCKS_A_MODULE,
  [`${server}/hosts/msw/own-server-msw2.vite.test.ts`]: MOCKS_A_MODULE,
  'packages/mock-server/test/browsers/browsers.test.ts': DRIVES_BROWSERS,
  'packages/mock-server/test/browsers/msw.test.ts': DRIVES_BROWSERS,
}

export const skippedTests: readonly SkippedTest[] = [
  [`${client}/api/resource/discovery.test.ts`, 'keeps nothing of a version', 'Calls transportOf'],
  [`${client}/api/transport/transport.test.ts`, 'sends a token as a subprotocol', 'Calls globalWebSocket'],
  [`${client}/cache/views/namespace-selector-view.test.ts`, 'keeps no history of the other', 'Calls trackerOf'],
  [`${client}/controller/scheduling.test.ts`, 'the queue loses no key', 'Creates a WorkQueue'],
  [
    `${client}/extension/manifests/operator-manifests.test.ts`,
    "fit runOperator's defaults",
    'Calls resolveOperatorSettings',
  ],
  [`${client}/integrations/client-node/connect.vite.test.ts`, 'opens WebSockets with', 'Calls connectionOptions'],
  [`${client}/integrations/client-node/connect.vite.test.ts`, "uses the pod's service account", READS_SERVICE_ACCOUNT],
  [`${client}/integrations/client-node/connect.vite.test.ts`, 'stops waiting for a login', 'Spies on CredentialCache'],
  [
    `${client}/integrations/client-node/connect.vite.test.ts`,
    'an operator counts a second client',
    'Calls isRefusalOfOther',
  ],
  [`${client}/integrations/client-node/connect.vite.test.ts`, 'a write whose term has ended', 'Calls registerTerm'],
  [`${client}/operator/shards.test.ts`, 'is even, and the same for any order', 'Calls assignShards'],
  [`${client}/operator/shards.test.ts`, 'of keys to shards never changes', 'Tests shardOf, a test helper here'],
  [`${client}/protocol/request-path.test.ts`, 'withResourceVersion', 'Calls withResourceVersion'],
  [`${client}/protocol/request-path.test.ts`, 'asksForStream >', 'Calls asksForStream'],
  [`${client}/session/request/read/pinning.test.ts`, 'pins at the newest version that a cache', 'Calls trackerOf'],
  [`${client}/session/tracker/cache-lag.test.ts`, 'nextLag >', 'Calls nextLag'],
  [`${client}/workloads/wait/wait-for.test.ts`, 'ignores a condition from an earlier', 'Calls hasCondition'],
  [`${client}/workloads/wait/wait-for.test.ts`, 'judges ', 'Calls rolloutStatusOf'],
  [`${client}/workloads/wait/wait-for.test.ts`, 'treats an object without a status', 'Calls hasCondition'],
  [`${client}/workloads/wait/wait-for.test.ts`, 'describes ', 'Calls describeState'],
  [
    'packages/client/test/connections/connect-interception.test.ts',
    'off earlier HTTP/2 connections',
    'Creates an HttpClient',
  ],
  [
    'packages/client/test/identities/identities.real.test.ts',
    'an access review agrees with the read',
    'Calls authorize',
  ],
  [
    'packages/client/test/resources/resource-schemas.real.test.ts',
    'the schema of every built-in type',
    'Reads SCHEMAS',
  ],
  ['packages/client/test/resources/zod-4.2.vite.test.ts', 'schemas >', 'Calls structuralSchema'],
  [`${server}/cluster/cluster.slow.test.ts`, 'does not spin while it waits', 'Spies on ComponentManager'],
  [`${server}/cluster/cluster.slow.test.ts`, 'works over any fetch', 'Creates a ComponentManager'],
  [`${server}/cluster/kubelet/kubelet.slow.test.ts`, '> matches ', 'Creates an ImageRegistry'],
  [`${server}/cluster/scheduler/scheduler.test.ts`, 'counts sidecars', 'Calls podRequests'],
  [`${server}/control/faults/outages.test.ts`, 'refuses requests without recording', 'Calls failureReport'],
  [`${server}/control/routes/access.test.ts`, 'redaction covers every', 'Calls redactHeaders'],
  [`${server}/hosts/msw/answers-arrive.test.ts`, 'is a Status all the same', 'Calls fetchThrough'],
  [`${server}/hosts/msw/test-suites.test.ts`, 'even if it closes synchronously', 'Calls idle-sockets.ts'],
  [`${server}/server/custom-kinds.test.ts`, 'report', 'Calls failureReport'],
  ['packages/mock-server/test/certificate-signer.test.ts', 'loads without Node', RELOADS_A_MODULE],
]

/** Tests that run without a type check, because they or their support code mix public and internal types. */
export const untypedFiles: readonly RegExp[] = [
  /core.src.(cacher|delegator)/,
  /certificate-signer|kind-preset|legacy-exchange|lost-response|session-matrix|zod-4\.2/,
]
