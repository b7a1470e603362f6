import { changedLogs } from './changed-logs.ts'
import { changedMessages } from './changed-messages.ts'
import { changedResults } from './changed-results.ts'
import { changedRetries } from './changed-retries.ts'
import { changedWarnings } from './changed-warnings.ts'
import type { ExpectedDifference } from './difference.ts'

const IGNORED_LIMIT =
  'The server ignores `limit` with resourceVersion=0. Keeping it with another version truncated the list.'
const OWNER_BY_UID = "owns() compared uids, so a recreated owner never learned that its predecessor's child was gone."
const SECOND_STREAM = 'A stubbed or complete log failed after 30 s, although a second stream showed that it had ended.'
const FINAL_READ =
  'A read that had dropped its pin failed after one 503, although the same read without a pin is retried.'
const LATE_GOAL = 'A run that reached its goal only in the extra hour passed silently.'
const SILENT_LOSS = 'A lost lease ended the work without a word.'
const SILENT_SAVE =
  'A conversion silently saved values in clear text, such as a password, and silently dropped saved values.'
const FAILED_EXPLANATION = 'The failure of a discovery request replaced the 404 that it was sent to explain.'

/** Returns a function that allows a new warning in one test, whose `file` is relative to the client package. */
function newWarning(
  text: string,
  reason: string,
): (release: string, file: string, title: string) => ExpectedDifference {
  return (release, file, title) => {
    const setup = `${'../'.repeat(file.split('/').length + 1)}test/setup/warnings.ts`
    return {
      release,
      file: `packages/client/${file}`,
      kind: 'new warning',
      reason,
      before: `${title}', async () => {`,
      after: `${title}', async () => {\n  (await import('${setup}')).allowWarning('${text}')`,
    }
  }
}

const abortAfter504 = newWarning(
  'pinTimeoutMs',
  'A read that was aborted after a 504 gave no hint that its pin had used up the time.',
)
const mismatchedPair = newWarning(
  'do not work together',
  'A certificate that did not match its key was ignored without a warning.',
)
const idleCache = newWarning('each list scans etcd', 'Polls at version 0 became scans of etcd without a warning.')
const savedValue = newWarning('is saved in clear text', SILENT_SAVE)
const impossibleNamespace = newWarning(
  'no namespace can be named',
  'A name that no namespace can have, such as "*", gave an empty list without a warning.',
)

export const expectedDifferences: readonly ExpectedDifference[] = [
  ...changedLogs,
  ...changedMessages,
  ...changedResults,
  ...changedRetries,
  ...changedWarnings,
  {
    release: 'v0.4.0',
    file: 'packages/client/test/exec-handshakes.test.ts',
    kind: 'corrected result',
    reason:
      "After a gateway's error, an exec started a command in the pod that its caller had not asked for, unlike 0.3.0.",
    before: "toEqual(['rm v4', 'true v5'])",
    after: "toEqual(client === 'connect' ? ['rm v4'] : ['rm v4', 'true v5'])",
  },
  ...['v0.2.0', 'v0.3.0'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/client/src/api/apply/prune.test.ts',
    kind: 'corrected result',
    reason: 'A kind without a CRD stayed in the set, so no Namespace was ever pruned again.',
    before:
      "[expect.stringMatching(/Widget.example.com.*does not serve/)])\n    expect((await recorded())[KINDS]).toBe('ConfigMap,Widget.example.com')",
    after: "[])\n    expect((await recorded())[KINDS]).toBe('ConfigMap')",
  })),
  ...['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0', 'v0.3.0'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/client/src/session/events.test.ts',
    kind: 'corrected result',
    reason: 'A queued call failed without any retry, although its Retry-After fitted.',
    before: "times: { length: 4 },\n      givenUp: [{ reason: 'deadline' }],",
    after: 'times: { length: 5 },\n      givenUp: [],',
  })),
  ...['v0.1.0', 'v0.2.0', 'v0.3.0'].map((release) =>
    idleCache(release, 'src/session/tracker/shared-capabilities.test.ts', 'if storage had reached the version'),
  ),
  ...['d513c27', '51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0', 'v0.3.0'].map((release): ExpectedDifference => ({
    release,
    file: `packages/client/src/session/${release.startsWith('v') ? 'tracker/' : ''}cache-lag.test.ts`,
    kind: 'corrected result',
    reason: FINAL_READ,
    before: 'NOT_YET, NOT_YET, { status: 503, body: {} }])',
    after: 'NOT_YET, NOT_YET, { status: 503, body: {} }], { maxWaitMs: 7000 })',
  })),
  ...['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0', 'v0.3.0'].map((release): ExpectedDifference => ({
    release,
    file: `packages/client/src/session/${release.startsWith('v') ? 'request/' : ''}pinning.test.ts`,
    kind: 'corrected result',
    reason: FINAL_READ,
    before: '{ status: 400 }, { status: 503 }])',
    after: '{ status: 400 }, { status: 503 }], { maxWaitMs: 0 })',
  })),
  ...['d513c27', '51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/mock-server/src/apiserver/endpoints/streams/pod-port.test.ts',
    kind: 'corrected result',
    reason: "The 400 for an invalid port had a message that differs from kube-apiserver's.",
    before: '400 unable to parse "65536" as a port',
    after: '400 cannot convert to []int32: strconv.ParseUint: parsing "65536": value out of range',
  })),
  ...['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0'].map((release) =>
    impossibleNamespace(release, 'src/api/kube-client.test.ts', 'sends headers and keeps a path prefix'),
  ),
  ...['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0'].flatMap((release) =>
    Object.entries({
      'src/hosts/msw.test.ts': "intercepts nothing afterwards', async () => {",
      'src/hosts/msw/test-suites.test.ts': "to the network again afterwards', async (client) => {",
    }).map(([file, before]): ExpectedDifference => ({
      release,
      file: `packages/mock-server/${file}`,
      kind: 'new warning',
      reason: 'A request after close() reached the real address without a warning.',
      before,
      after: `${before}\n  (await import('${'../'.repeat(file.split('/').length + 1)}test/setup/warnings.ts')).allowWarning("after the mock server's close()")`,
    })),
  ),
  {
    release: 'v0.2.0',
    file: 'packages/client/test/deploy-faults.test.ts',
    kind: 'corrected result',
    reason: "Without the option `namespace`, one environment's manifests pruned the members in another's namespace.",
    before: 'apply(NEW, { prune, signal })',
    after: "apply(NEW, { prune, namespace: 'default', signal })",
  },
  {
    release: 'd513c27',
    file: 'packages/client/src/adapters/axios.test.ts',
    kind: 'corrected result',
    reason: IGNORED_LIMIT,
    before: '?limit=5&resourceVersion=7&',
    after: '?resourceVersion=7&',
  },
  {
    release: 'd513c27',
    file: 'packages/client/src/session/version-tracker.test.ts',
    kind: 'corrected result',
    reason: IGNORED_LIMIT,
    before: "'?continue=x', '?limit=1',",
    after: "'?continue=x', '',",
  },
  {
    release: 'd513c27',
    file: 'packages/mock-server/src/cluster/kubelet/kubelet.test.ts',
    kind: 'corrected result',
    reason: 'A container with only `args` reported success without warning that nothing ran.',
    before: `register it as "ghcr.io/acme/report"'),`,
    after: `register it as "ghcr.io/acme/report"'), ...Array(2).fill(expect.stringContaining('is not simulated')),`,
  },
  {
    release: 'd513c27',
    file: 'packages/client/src/runtime/controller.test.ts',
    kind: 'corrected result',
    reason: OWNER_BY_UID,
    before: "expect(keys).toEqual(['default/a'])",
    after: "expect(keys).toEqual(['default/a', 'default/a'])",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/controller/lifecycle.test.ts',
    kind: 'message wording',
    reason: 'The error for a missing source no longer recommends the deprecated option.',
    before: 'option "informer" is required to reconcile keys, or "for"',
    after: 'option "for" is required',
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/freshness.test.ts',
    kind: 'request cost',
    reason: "A second view waits for the deletion that the first one's GET found, instead of repeating the GET.",
    before:
      "    expect([await view.get('a'), await lagging.get('a'), takeRequests()]).toEqual([\n      undefined,\n      undefined,\n      ['get', 'get'],\n    ])",
    after:
      "    expect([await view.get('a'), track(lagging.get('a')).state, takeRequests()]).toEqual([undefined, 'pending', ['get']])",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/freshness.test.ts',
    kind: 'request cost',
    reason: 'A list that one view sent settles the same change for the other.',
    before: "    await lagging.list()\n    expect(takeRequests()).toEqual(['metadata list'])",
    after: '    await lagging.list()\n    expect(takeRequests()).toEqual([])',
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/freshness.test.ts',
    kind: 'request cost',
    reason: 'A scope has one request in flight, and the next is queued.',
    before: "    expect(takeRequests()).toEqual(['get'])\n  }\n  overrides.delete('write')",
    after: "    expect(takeRequests()).toEqual(_ === 1 ? ['get'] : [])\n  }\n  overrides.delete('write')",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/freshness.test.ts',
    kind: 'request cost',
    reason: 'A scope has one request in flight, and the next is queued.',
    before: "    expect(takeRequests()).toEqual(['write', 'metadata list'])\n  }",
    after: "    expect(takeRequests()).toEqual(_ === 1 ? ['write', 'metadata list'] : ['write'])\n  }",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/freshness.test.ts',
    kind: 'request cost',
    reason: 'A slow lookup is not followed by a second list of the same scope, so the read is still waiting for it.',
    before: "[takeRequests(), getEventListeners(signal, 'abort')]).toEqual([['write', 'metadata list', 'list'], []])",
    after: "[takeRequests(), getEventListeners(signal, 'abort').length]).toEqual([['write', 'metadata list'], 1])",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/kube-cache.test.ts',
    kind: 'request cost',
    reason: "A live list's items decide a later read without a request.",
    before: "toEqual(['get', 'metadata list', 'metadata list'])",
    after: 'toEqual([])',
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/cache/kube-cache.test.ts',
    kind: 'request cost',
    reason: 'A forged token costs its bearer one uncached read.',
    before: "[[], [], ['watch', 'metadata list']]",
    after: "[[], [], ['watch', 'list']]",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/controller/controller.test.ts',
    kind: 'corrected result',
    reason: OWNER_BY_UID,
    before: "expect(keys).toEqual(['default/a'])",
    after: "expect(keys).toEqual(['default/a', 'default/a'])",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/controller/controller.test.ts',
    kind: 'new warning',
    reason: 'A controller with `informer` gave up its wait silently.',
    before: 'beforeEach(async () => {\n  cluster = await startCluster()',
    after:
      "beforeEach(async () => {\n  (await import('../../../../test/setup/warnings.ts')).allowWarning('waited 900 ms')\n  cluster = await startCluster()",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/controller/leader-election.test.ts',
    kind: 'new warning',
    reason: SILENT_LOSS,
    before: 'beforeEach(async () => {\n  cluster = await startCluster()',
    after:
      "beforeEach(async () => {\n  (await import('../../../../test/setup/warnings.ts')).allowWarning('lost Lease')\n  cluster = await startCluster()",
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/controller/leader-failures.test.ts',
    kind: 'new warning',
    reason: SILENT_LOSS,
    before: "waiting for Lease default/l',\n    ])",
    after: "waiting for Lease default/l',\n      expect.stringContaining('lost Lease l'),\n    ])",
  },
  {
    release: 'cf41204',
    file: 'packages/client/src/api/pods.test.ts',
    kind: 'corrected result',
    reason: SECOND_STREAM,
    before: "0, 'ERR_STREAM_INTERRUPTED'],",
    after: "0, 'ends'],",
  },
  {
    release: 'cf41204',
    file: 'packages/client/src/api/pods.test.ts',
    kind: 'corrected result',
    reason: SECOND_STREAM,
    before: "      ['ends again', undefined, 30_000],\n",
    after: '',
  },
  {
    release: 'cf41204',
    file: 'packages/client/test/identities.test.ts',
    kind: 'security fix',
    reason: "An Authorization header removed the kubeconfig's impersonation, which limited what the client could do.",
    before: "expect(await as({ Authorization: 'Bearer jane' })).toMatchObject({ username: 'jane' })",
    after: "await expect(as({ Authorization: 'Bearer jane' })).rejects.toThrow('cannot impersonate')",
  },
  {
    release: 'cf41204',
    file: 'packages/mock-server/src/explore/recovery.test.ts',
    kind: 'new warning',
    reason: LATE_GOAL,
    before: "describe('a program gets time to recover', () => {",
    after:
      "import { beforeEach } from 'vitest'\ndescribe('a program gets time to recover', () => {\n  beforeEach(async () => (await import('../../../../test/setup/warnings.ts')).allowWarning('passed only'))",
  },
  ...['51fb0dd', 'cf41204'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/mock-server/src/explore/actors.test.ts',
    kind: 'new warning',
    reason: LATE_GOAL,
    before: "describe('an actor on an idle program', () => {",
    after:
      "import { beforeEach } from 'vitest'\ndescribe('an actor on an idle program', () => {\n  beforeEach(async () => (await import('../../../../test/setup/warnings.ts')).allowWarning('passed only'))",
  })),
  ...['51fb0dd', 'cf41204'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/mock-server/src/cluster/controllers/controllers.test.ts',
    kind: 'new warning',
    reason: "Without a listener, the server's warnings were dropped.",
    before: "only its own slice', async () => {",
    after:
      "only its own slice', async () => {\n  (await import('../../../../../test/setup/warnings.ts')).allowWarning('Endpoints is deprecated')",
  })),
  {
    release: 'cf41204',
    file: 'packages/client/src/cache/compact-view.test.ts',
    kind: 'corrected result',
    reason: "A snapshot's objects shared parts, so editing one row of its clone changed the others.",
    before: 'toEqual([0, 0, 0, 0, 1])',
    after: 'toEqual([-1, 0, -1, -1, -1])',
  },
  ...['d513c27', '51fb0dd', 'cf41204', 'v0.1.0'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/client/src/api/kube-client.test.ts',
    kind: 'corrected result',
    reason: 'A get under a stalled cache timed out on its pin, although a consistent read succeeds at once.',
    before: "run(maps.get('a', { timeoutMs: 5000 }))).rejects.toMatchObject({ name: 'TimeoutError' })",
    after: "run(maps.get('a', { timeoutMs: 5000 }))).resolves.toMatchObject({ metadata: { name: 'a' } })",
  })),
  abortAfter504('51fb0dd', 'src/session/single-flight.test.ts', 'let one caller go without the others'),
  abortAfter504('cf41204', 'src/session/shared-reads.test.ts', 'let one caller go without the others'),
  abortAfter504('v0.1.0', 'src/session/request/shared-reads.test.ts', 'let one caller go without the others'),
  abortAfter504('51fb0dd', 'test/behaviours.test.ts', 'an abort during a wait rejects in the same turn'),
  abortAfter504('cf41204', 'test/behaviours.test.ts', 'an abort during a wait rejects in the same turn'),
  abortAfter504('v0.1.0', 'test/behaviours.test.ts', 'an abort during a wait rejects in the same turn'),
  abortAfter504('cf41204', 'src/session/cache-lag.test.ts', 'aborted in a wait, and leaves no timer'),
  abortAfter504('v0.1.0', 'src/session/tracker/cache-lag.test.ts', 'aborted in a wait, and leaves no timer'),
  mismatchedPair('51fb0dd', 'src/integrations/connect.test.ts', 'the key have been rotated'),
  mismatchedPair('51fb0dd', 'src/integrations/connect.test.ts', 'once its key has been written'),
  mismatchedPair('cf41204', 'src/integrations/connect.test.ts', 'the key have been rotated'),
  mismatchedPair('cf41204', 'src/integrations/connect.test.ts', 'once its key has been written'),
  mismatchedPair('v0.1.0', 'src/integrations/connect.vite.test.ts', 'the key have been rotated'),
  mismatchedPair('v0.1.0', 'src/integrations/connect.vite.test.ts', 'once its key has been written'),
  {
    release: 'v0.1.0',
    file: 'packages/client/src/protocol/quantity.test.ts',
    kind: 'corrected result',
    reason: 'The server prints a quantity without a binary suffix in decimal form: 500M, not 500000000.',
    before: 'toEqual(canonical)',
    after:
      "toEqual({ ...canonical, BinarySI: canonical!.BinarySI.endsWith('i') ? canonical!.BinarySI : canonical!.DecimalSI })",
  },
  {
    release: 'v0.1.0',
    file: 'packages/client/src/api/resource/addressing.test.ts',
    kind: 'corrected result',
    reason: FAILED_EXPLANATION,
    before: 'settle(stub.clock, deleting)).rejects.toMatchObject({ code })',
    after: 'settle(stub.clock, deleting)).rejects.toMatchObject({ code: 404 })',
  },
  {
    release: 'v0.1.0',
    file: 'packages/client/src/api/resource/discovery.test.ts',
    kind: 'corrected result',
    reason: FAILED_EXPLANATION,
    before: "'secrets').delete('a'))).rejects.toMatchObject({ code: 403 })",
    after: "'secrets').delete('a'))).rejects.toMatchObject({ code: 404 })",
  },
  {
    release: 'v0.1.0',
    file: 'packages/client/src/extension/resource/define-resource.test.ts',
    kind: 'new warning',
    reason: 'An unserved version without conversion functions could silently hide the fields of stored objects.',
    before: "deprecated and unserved versions', () => {",
    after:
      "deprecated and unserved versions', async () => {\n  (await import('../../../../../test/setup/warnings.ts')).allowWarning('is not served')",
  },
  {
    release: 'v0.1.0',
    file: 'packages/client/src/extension/webhooks/admission.test.ts',
    kind: 'corrected result',
    reason: 'A webhook failed every write while its rules named another version of the resource, as during a rollout.',
    before: "v2' })\n    expect(await review(schemas, { object }, { onError: () => {} })).toMatchObject(FAILED)",
    after:
      "v2' })\n    expect(await review(schemas, { object })).toMatchObject({ allowed: false, status: { code: 422 } })",
  },
  {
    release: 'v0.1.0',
    file: 'packages/client/src/api/resource/addressing.test.ts',
    kind: 'new warning',
    reason: 'A clean-up that ignores 404 silently deleted nothing if the server did not serve the resource.',
    before: "const missing = kube.resource('missing.example.com/v1'",
    after:
      ";(await import('../../../../../test/setup/warnings.ts')).allowWarning('nothing was deleted')\n    const missing = kube.resource('missing.example.com/v1'",
  },
  ...['v0.1.0', 'v0.2.0'].map((release) =>
    savedValue(release, 'src/extension/resource/define-resource.test.ts', 'and an omitted status'),
  ),
  ...['src/extension/resource/round-trip', 'test/versioned-writes', 'test/later-releases'].map(
    (name): ExpectedDifference => ({
      release: 'v0.2.0',
      file: `packages/client/${name}.test.ts`,
      kind: 'new warning',
      reason: SILENT_SAVE,
      before: "import { z } from 'zod'\n",
      after:
        "import { z } from 'zod'\nimport { beforeEach } from 'vitest'\n" +
        `beforeEach(async () => (await import('${'../'.repeat(name.split('/').length + 1)}test/setup/warnings.ts')).allowWarning('use the option "convert"'))\n`,
    }),
  ),
]
