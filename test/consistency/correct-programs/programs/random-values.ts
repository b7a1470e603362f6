// Programs that generate passwords and names with node:crypto.
import assert from 'node:assert/strict'
import crypto, { createHash, randomBytes, randomUUID } from 'node:crypto'
import { Controller, isConflict, setControllerReference } from '@freshread/client'
import {
  CONFIG_MAPS,
  SECRETS,
  WIDGETS,
  oneTheme,
  oneWidget,
  stored,
  storedConfigMap,
  storedWidgets,
  userEditsWidgets,
  type Data,
  type Widget,
} from '../fixtures.ts'
import type { Cluster, Program } from '../program.ts'
import { runController } from './clients.ts'
import { Rest, ignore } from './rest.ts'

const checksumOf = (secret: Data | undefined): string =>
  createHash('sha256')
    .update(secret?.data?.['password'] ?? '')
    .digest('hex')

async function checksums(cluster: Cluster): Promise<{ published: string | undefined; actual: string }> {
  const published = (await storedConfigMap(cluster, 'a'))?.metadata.annotations?.['checksum']
  return { published, actual: checksumOf((await stored(cluster, 'secrets'))[0]) }
}

/** Generates a password once, and publishes the checksum of the stored one. */
const password: Program = {
  name: 'random-bytes-password',
  setup: oneTheme,
  async run(context) {
    const api = new Rest(context)
    const secret =
      (await api.get<Data>(`${SECRETS}/database`).catch(ignore(404))) ??
      (await api.post<Data>(SECRETS, {
        metadata: { name: 'database' },
        stringData: { password: randomBytes(24).toString('base64url') },
      }))
    await api.patch(`${CONFIG_MAPS}/a`, { metadata: { annotations: { checksum: checksumOf(secret) } } })
  },
  async always(cluster) {
    const { published, actual } = await checksums(cluster)
    if (published !== undefined) assert.equal(published, actual)
  },
  async eventually(cluster) {
    const { published, actual } = await checksums(cluster)
    assert.equal(published, actual)
  },
}

/** Gives each Widget a Secret with a PIN. It calls `randomInt` through the module's default export. */
const pin: Program = {
  name: 'random-int-pin',
  setup: oneWidget,
  run: runController(({ widgets, secrets }, cache) => {
    const owned = cache.of(secrets)
    return new Controller({
      for: cache.of(widgets),
      async reconcile(widget, { signal }) {
        const { name, namespace = '' } = widget.metadata
        if (await owned.get(name, { signal })) return
        const data = { pin: btoa(String(crypto.randomInt(100_000, 1_000_000))) }
        const secret = setControllerReference(widget, { metadata: { name, namespace }, data })
        await secrets.create(secret, { signal }).catch((error: unknown) => {
          if (!isConflict(error)) throw error
        })
      },
    }).owns(owned)
  }),
  others: userEditsWidgets,
  async eventually(cluster) {
    const secrets = await stored(cluster, 'secrets')
    assert.equal(secrets.length, (await storedWidgets(cluster)).length)
    for (const { data } of secrets) assert.match(atob(data?.['pin'] ?? ''), /^\d{6}$/)
  },
}

/** Stores a generated name before it uses it, so that a crash cannot leak an object. */
const generatedName: Program = {
  name: 'random-uuid-name',
  setup: oneWidget,
  async run(context) {
    const api = new Rest(context)
    let widget = await api.get<Widget>(`${WIDGETS}/a`)
    if (widget.status?.volume === undefined) {
      widget = await api.put<Widget>(`${WIDGETS}/a/status`, { ...widget, status: { volume: `volume-${randomUUID()}` } })
    }
    await api.post(CONFIG_MAPS, { metadata: { name: widget.status?.volume } }).catch(ignore(409))
  },
  always: async (cluster) => assert.ok((await stored(cluster, 'configmaps')).length <= 1, 'A volume was leaked'),
  async eventually(cluster) {
    const [widget] = await storedWidgets(cluster)
    assert.ok(await storedConfigMap(cluster, widget?.status?.volume ?? ''), 'The volume is missing')
  },
}

export const randomValues: readonly Program[] = [password, pin, generatedName]
