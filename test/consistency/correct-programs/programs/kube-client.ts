// Programs that use KubeClient, an Informer or a KubeCache without a Controller.
import assert from 'node:assert/strict'
import { Informer, KubeCache, isNotFound, waitFor, waitForDeletion } from '@freshread/client'
import {
  CONFIG_MAPS,
  WIDGETS,
  inventoryIsCurrent,
  inventoryOf,
  oneWidget,
  replicaChecks,
  storedConfigMap,
  storedWidgets,
  theme,
  userDeletesWidget,
  userEditsWidgets,
  userRequest,
  userScalesWidget,
  widget,
  widgetCrd,
} from '../fixtures.ts'
import type { Program } from '../program.ts'
import { clientsOf, kubeClient } from './clients.ts'
import { repeat, sleep } from './rest.ts'

/** A deployment script that removes the old release, and then waits for an approval of the new one. */
const waits: Program = {
  name: 'kube-client-waits',
  setup: (cluster) => cluster.load([widgetCrd, widget('a'), theme('old')]),
  async run(context) {
    const { signal } = context
    const { widgets, configMaps } = clientsOf(kubeClient(context))
    await configMaps.delete('old', { signal }).catch((error: unknown) => {
      if (!isNotFound(error)) throw error
    })
    await waitForDeletion(configMaps, 'old', { signal })
    await waitFor(widgets, 'a', (found) => found?.metadata.labels?.['approved'] === 'true', { signal })
    await configMaps.apply(theme('new'), { fieldManager: 'test', signal })
  },
  others: {
    'a user approves': (cluster) =>
      userRequest(cluster, 'PATCH', `${WIDGETS}/a`, { metadata: { labels: { approved: 'true' } } }),
  },
  async always(cluster) {
    assert.ok(
      !(await storedConfigMap(cluster, 'old')) || !(await storedConfigMap(cluster, 'new')),
      'Both releases exist',
    )
  },
  async eventually(cluster) {
    const isApproved = (await storedWidgets(cluster))[0]?.metadata.labels?.['approved'] === 'true'
    assert.equal(await storedConfigMap(cluster, 'old'), undefined)
    assert.equal((await storedConfigMap(cluster, 'new')) !== undefined, isApproved)
  },
}

/** Adds its key to a ConfigMap that it shares with a user. */
const sharedObject: Program = {
  name: 'kube-client-create-or-update',
  setup: (cluster) => cluster.load([theme('a')]),
  async run(context) {
    const { configMaps } = clientsOf(kubeClient(context))
    await configMaps.createOrUpdate(theme('a'), (found) => void (found.data = { ...found.data, font: 'serif' }), {
      signal: context.signal,
    })
  },
  others: {
    'a user adds a key': (cluster) =>
      userRequest(cluster, 'PATCH', `${CONFIG_MAPS}/a`, { metadata: { labels: { size: '12' } }, data: { size: '12' } }),
  },
  async eventually(cluster) {
    const { metadata, data } = (await storedConfigMap(cluster, 'a'))!
    assert.equal(data?.['font'], 'serif')
    assert.equal(data['size'], metadata.labels?.['size'])
  },
}

/** Publishes the informer's store after each change, one write at a time. */
const informer: Program = {
  name: 'informer',
  setup: oneWidget,
  async run(context) {
    const { signal } = context
    const { widgets, configMaps } = clientsOf(kubeClient(context))
    const source = new Informer(widgets, { signal })
    await source.start().whenSynced()
    let writes = Promise.resolve()
    async function publish(): Promise<void> {
      while (!signal.aborted) {
        try {
          await configMaps.apply(inventoryOf(source.store.list()), { fieldManager: 'test', signal })
          return
        } catch {
          await sleep(1000)
        }
      }
    }
    const enqueue = (): void => void (writes = writes.then(publish))
    source.on('add', enqueue).on('update', enqueue).on('delete', enqueue)
    enqueue()
    await new Promise((resolve) => signal.addEventListener('abort', resolve))
  },
  others: { ...userEditsWidgets, ...userDeletesWidget },
  eventually: inventoryIsCurrent,
}

/** Creates children with generated names, and counts them in a cache. The count includes the program's own writes. */
const cachedReads: Program = {
  name: 'kube-cache',
  setup: oneWidget,
  async run(context) {
    const { signal } = context
    const { kube, widgets } = clientsOf(kubeClient(context))
    const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    const cache = new KubeCache()
    await repeat(signal, 2000, async () => {
      const replicas = (await cache.of(widgets).get('a', { signal }))?.spec.replicas ?? 0
      const children = await cache.of(configMaps, { labelSelector: 'widget=a' }).list({ signal })
      if (children.length < replicas) {
        await configMaps.create({ metadata: { generateName: 'a-', labels: { widget: 'a' } } }, { signal })
      } else if (children.length > replicas) await configMaps.delete(children[0]!.metadata!.name!, { signal })
    })
    await cache.close()
  },
  others: userScalesWidget,
  ...replicaChecks,
}

export const kubeClientPrograms: readonly Program[] = [waits, sharedObject, informer, cachedReads]
