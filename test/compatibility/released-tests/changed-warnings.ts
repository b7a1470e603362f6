// Adjusts released test files that now trigger a new warning, or that expect a false warning which has been removed.
import type { ExpectedDifference } from './difference.ts'

const CONTAINERS = 'A patch without a type silently erased the environment, limits and sidecars.'
const UNSET_FIELD = 'checkConversions silently passed a conversion that lost a field, if no example set it.'
const OPTIONAL_VALUE =
  'An optional value that was undefined, and a bundled library that probed a result, caused warnings.'
const MISTAKES = 'client/src/api/explain/mistakes.test.ts'

function allowInFile(release: string, file: string, text: string, reason: string): ExpectedDifference {
  const setup = `${'../'.repeat(file.split('/').length)}test/setup/warnings.ts`
  const before = " from 'vitest'\n"
  const after = `${before}import { beforeEach as allowing } from 'vitest'\nallowing(async () => (await import('${setup}')).allowWarning('${text}'))\n`
  return { release, file: `packages/${file}`, kind: 'new warning', reason, before, after }
}

/** Removes a test's expectation of a false warning. By default, it comments out the line that starts with `before`. */
function falseWarning(file: string, reason: string, before: string, after = `// ${before}`): ExpectedDifference {
  return { release: 'v0.3.0', file: `packages/${file}`, kind: 'corrected result', reason, before, after }
}

const CONTAINER_PATCHES: Readonly<Record<string, readonly string[]>> = {
  'hosts/pod-streams.test.ts': ['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0', 'v0.3.0'],
  'cluster/controllers/controllers.test.ts': ['51fb0dd', 'cf41204'],
  'cluster/controllers/controllers.slow.test.ts': ['v0.1.0', 'v0.2.0', 'v0.3.0'],
  'cluster/controllers/revisions.test.ts': ['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0', 'v0.3.0'],
}

export const changedWarnings: readonly ExpectedDifference[] = [
  ...['51fb0dd', 'cf41204', 'v0.1.0', 'v0.2.0', 'v0.3.0', 'v0.4.0', 'v0.5.0', 'v0.6.0'].map((release) =>
    allowInFile(
      release,
      'client/src/cache/informer.test.ts',
      'waited a minute for its WatchList',
      'An informer silently took a minute to load.',
    ),
  ),
  allowInFile(
    'v0.5.0',
    'client/src/workloads/wait/verdicts.test.ts',
    'with the strategy OnDelete',
    'A wait silently accepted a StatefulSet whose pods were not ready.',
  ),
  ...Object.entries(CONTAINER_PATCHES).flatMap(([file, releases]) =>
    releases.map((release) => allowInFile(release, `mock-server/src/${file}`, 'replaces all of', CONTAINERS)),
  ),
  ...['v0.2.0', 'v0.3.0'].map((release): ExpectedDifference => ({
    release,
    file: 'packages/client/test/client-node-models.test.ts',
    kind: 'new warning',
    reason: CONTAINERS,
    before: 'toBe(before)\n    expect(warnings)',
    after: "toBe(before)\n    expect(warnings.filter((warning) => !warning.includes('replaces all of')))",
  })),
  allowInFile('v0.3.0', 'client/src/extension/resource/check-conversions.test.ts', 'no example of', UNSET_FIELD),
  ...[
    "['metadata.labels.app is undefined'",
    "['data.a is undefined'",
    "['spec.paused is undefined'",
    "['stringData.a is undefined'",
    "['.all()', () => maps.list().length",
    `['null in "data"'`,
  ].map((row) => falseWarning(MISTAKES, OPTIONAL_VALUE, row)),
  falseWarning(
    MISTAKES,
    '`error.statusCode ?? 500` caused a warning.',
    "[expect.stringContaining('error.code')]",
    '[]',
  ),
  falseWarning(
    'client/src/api/apply/apply-warnings.test.ts',
    'An apply advised deleting a key that a webhook had added. Only a diff can tell the two apart.',
    "const [warning] = await warningsOf(secret('s', fields))",
    "const { kube, warnings } = connect()\n await run(diffManifests(kube, secret('s', fields)))\n const [warning] = warnings",
  ),
  falseWarning(
    'client/src/api/apply/apply-warnings.test.ts',
    'That diff needs a client.',
    'fields) => {\n    const { other, run,',
    'fields) => {\n    const { other, run, connect,',
  ),
  falseWarning(
    'client/src/extension/resource/define-resource.test.ts',
    'A conversion warned of clear text although it stored no annotation.',
    "expectWarning('status.rings of v1",
  ),
  falseWarning(
    'mock-server/src/server/idle-workloads.test.ts',
    'A test that wrote statuses itself was told to start the simulated cluster.',
    'expectWarning(new RegExp(',
  ),
]
