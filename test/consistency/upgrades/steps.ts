import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { migrateStorage } from '@freshread/client/extension'
import { Volume } from '../../../examples/upgrades/release-3.ts'
import { waitFor } from '../operator/wait-for.ts'
import type { ReleaseName } from './releases.ts'
import type { Upgrade } from './upgrade.ts'

/** Each step builds on the earlier ones, and runs under continuous writes. */
export const STEPS: Readonly<Record<string, (upgrade: Upgrade) => Promise<void>>> = {
  async 'a field'(upgrade) {
    await rollOut(upgrade, 'field')
    upgrade.settings.hasTier = true
    await upgrade.idleWriter.apply('idle', { size: 50, tier: 'Cheap' })
  },

  async 'a version that is served before the pods have it blocks no write in v1'(upgrade) {
    assert.deepEqual(await upgrade.apply('served'), [])
    await sleep(3000)
  },

  'a version': (upgrade) => rollOut(upgrade, 'version'),

  async 'a new storage version'(upgrade) {
    await rollOut(upgrade, 'storage')
    upgrade.settings.version = 'v2'
  },

  async 'a removal before the migration is refused and reported'(upgrade) {
    await refusedRollOut(upgrade, 'removal', /storedVersions/, /stored as v1, which defineResource lacks/)
  },

  async 'so is an unserved version without its conversion'(upgrade) {
    await refusedRollOut(
      upgrade,
      'unserved',
      /should not be set when strategy/,
      /stored as v1, which has no conversion/,
    )
  },

  async 'the migration'({ cluster }) {
    assert((await cluster.storedApiVersions('/registry/example.com/volumes/')).has('example.com/v1'))
    await migrateStorage(cluster.admin, Volume)
    assert.deepEqual(await cluster.storedApiVersions('/registry/example.com/volumes/'), new Set(['example.com/v2']))
  },

  async 'the removal'(upgrade) {
    await rollOut(upgrade, 'removal')
    // This writer last applied the object in v1. Check that omitting a field from its next apply still removes the
    // field.
    await upgrade.idleWriter.apply('idle', { size: 60 })
  },

  async 'adding a webhook, which the pods serve first'(upgrade) {
    await upgrade.replacePods('added')
    assert.deepEqual(await upgrade.apply('added'), [])
    assert.deepEqual(await probe(upgrade), { status: 201, isMutated: true })
  },

  'renaming a webhook': (upgrade) => rollOut(upgrade, 'renamed'),

  async 'renaming a webhook, with the pods first'(upgrade) {
    await upgrade.replacePods('added')
    assert.deepEqual(await upgrade.apply('added'), [])
  },

  async 'removing a webhook'(upgrade) {
    await rollOut(upgrade, 'reverted')
    assert.deepEqual(await probe(upgrade), { status: 201, isMutated: false })
  },

  async 'the failurePolicy decides for a webhook that the pods lack'(upgrade) {
    assert.deepEqual(await upgrade.apply('premature'), [])
    assert.equal((await probe(upgrade, { policy: 'Fail' })).status, 500)
    assert.equal((await probe(upgrade, { policy: 'Ignore' })).status, 201)
  },
}

async function rollOut(upgrade: Upgrade, release: ReleaseName): Promise<void> {
  assert.deepEqual(await upgrade.apply(release), [])
  await upgrade.replacePods(release)
}

async function refusedRollOut(upgrade: Upgrade, release: ReleaseName, refusal: RegExp, message: RegExp): Promise<void> {
  assert.match((await upgrade.apply(release)).join(), refusal)
  // The Service must not call this pod, because it cannot convert the old objects.
  const pod = upgrade.startPod(release, { isReady: false })
  await waitFor('The message', () => message.test(pod.log.join('\n')))
  await upgrade.cluster.stopPod(pod, 'SIGTERM')
  assert.deepEqual(await upgrade.apply('storage'), [])
}

/** Creates a Volume in a dry run. */
async function probe(
  { cluster }: Upgrade,
  labels: Readonly<Record<string, string>> = {},
): Promise<{ readonly status: number; readonly isMutated: boolean }> {
  const spec = { capacity: { gibibytes: 10 } }
  const body = JSON.stringify({
    apiVersion: 'example.com/v2',
    kind: 'Volume',
    metadata: { name: 'probe', labels },
    spec,
  })
  const url = `${cluster.server.base}/apis/example.com/v2/namespaces/default/volumes?dryRun=All`
  const response = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  const { metadata } = (await response.json()) as { metadata: { labels?: Record<string, string> } }
  return { status: response.status, isMutated: metadata.labels?.['mutated'] === 'yes' }
}
