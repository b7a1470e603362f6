// Every test file of the release runs if it imports only public values and test helpers. These lists adjust that rule.

export const RELEASE = 'd513c27'

const client = 'packages/client/src'
const server = 'packages/mock-server/src'

/** Internal values that tests use for set-up or to read results. They are taken from the release. */
export const testHelpers: Readonly<Record<string, readonly string[]>> = {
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

/** Files that cannot run against a tarball, with the reason. */
export const excludedFiles: Readonly<Record<string, string>> = {
  'packages/core/src/cacher/yield-macrotask.test.ts': 'Reloads a source module',
  [`${server}/hosts/msw/handlers-msw2.test.ts`]: "vi.mock() does not reach an installed package's imports",
}

/** Tests that run without a type check, because their support code mixes public and internal types. */
export const UNTYPED_FILES = /core.src.(cacher|delegator)/

/** Tests of internals, by a part of their full title. The other tests of these files run. */
export const skippedTests = (
  [
    [`${client}/api/transport.test.ts`, 'sends a token as a subprotocol', 'Calls globalWebSocket'],
    [`${client}/integrations/connect.test.ts`, 'opens WebSockets with', 'Calls connectionOptions'],
    [
      `${client}/integrations/connect.test.ts`,
      "uses the pod's service account",
      "Redirects the path by spying on an internal call, and would otherwise read the machine's own service account",
    ],
    [`${client}/protocol/request-path.test.ts`, 'withResourceVersion', 'Calls withResourceVersion'],
    [`${client}/runtime/wait-for.test.ts`, 'ignores a condition from an earlier', 'Calls hasCondition'],
    [`${client}/runtime/wait-for.test.ts`, 'judges ', 'Calls rolloutStatusOf'],
    [`${server}/cluster/cluster.test.ts`, 'works over any fetch', 'Creates a ComponentManager'],
    [`${server}/cluster/kubelet/kubelet.test.ts`, '> matches ', 'Creates an ImageRegistry'],
    [`${server}/control/access.test.ts`, 'redaction covers every', 'Calls redactHeaders'],
    [`${server}/hosts/msw/answers-arrive.test.ts`, 'is a Status all the same', 'Calls fetchThrough'],
    [`${server}/hosts/msw/test-suites.test.ts`, 'even if it closes synchronously', 'Calls idle-sockets.ts'],
  ] as const
).map(([file, title, reason]) => ({ file, title, reason }))
