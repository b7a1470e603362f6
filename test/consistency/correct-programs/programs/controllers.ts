// Programs that run one Controller.
import assert from 'node:assert/strict'
import {
  Controller,
  EventRecorder,
  findCondition,
  generationChanged,
  isNotFound,
  setCondition,
  setControllerReference,
  withFinalizer,
  type KubeCache,
} from '@freshread/client'
import {
  CONFIG_MAPS,
  oneWidget,
  replicaChecks,
  statusesAreCurrent,
  stored,
  storedConfigMap,
  storedWidgets,
  userDeletesWidget,
  userEditsWidgets,
  userRequest,
  userScalesWidget,
  type Widget,
} from '../fixtures.ts'
import type { Cluster, Program } from '../program.ts'
import { runController, type Clients } from './clients.ts'

/** Applies one ConfigMap for each Widget. */
export function childController({ widgets, configMaps }: Clients, cache: KubeCache): Controller<Widget> {
  return new Controller({
    for: cache.of(widgets),
    predicate: generationChanged,
    async reconcile(widget, { signal }) {
      const { name, namespace = '' } = widget.metadata
      const child = { metadata: { name, namespace }, data: { color: widget.spec.color } }
      await configMaps.apply(setControllerReference(widget, child), { fieldManager: 'test', force: true, signal })
    },
  }).owns(cache.of(configMaps))
}

export async function childrenAreCurrent(cluster: Cluster): Promise<void> {
  for (const { metadata, spec } of await storedWidgets(cluster)) {
    assert.equal((await storedConfigMap(cluster, metadata.name))?.data?.['color'], spec.color)
  }
}

/** Keeps one ConfigMap with a generated name for each replica. */
export function replicaController({ kube, widgets }: Clients, cache: KubeCache): Controller<Widget> {
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const owned = cache.of(configMaps)
  return new Controller({
    for: cache.of(widgets),
    async reconcile(widget, { signal }) {
      const { name, namespace = '' } = widget.metadata
      const children = await owned.list({ labelSelector: `widget=${name}`, signal })
      for (let count = children.length; count < widget.spec.replicas; count++) {
        const child = { metadata: { generateName: `${name}-`, namespace, labels: { widget: name } } }
        await configMaps.create(setControllerReference(widget, child), { signal })
      }
      for (const child of children.slice(widget.spec.replicas))
        await configMaps.delete(child.metadata!.name!, { signal })
    },
  }).owns(owned)
}

const owns: Program = {
  name: 'controller-owns',
  setup: oneWidget,
  run: runController(childController),
  others: {
    ...userEditsWidgets,
    'a user deletes the child': (cluster) => userRequest(cluster, 'DELETE', `${CONFIG_MAPS}/a`),
  },
  eventually: childrenAreCurrent,
}

const generatedNames: Program = {
  name: 'controller-generated-names',
  setup: oneWidget,
  run: runController(replicaController),
  others: userScalesWidget,
  ...replicaChecks,
}

const finalizer: Program = {
  name: 'controller-finalizer',
  setup: oneWidget,
  run: runController(({ widgets, configMaps }, cache) => {
    const reconcile = withFinalizer(widgets, 'example.com/listing', {
      async apply({ metadata: { name }, spec: { color } }, { signal }) {
        await configMaps.apply({ metadata: { name }, data: { color } }, { fieldManager: 'test', force: true, signal })
      },
      async cleanup({ metadata: { name } }, { signal }) {
        await configMaps.delete(name, { signal }).catch((error: unknown) => {
          if (!isNotFound(error)) throw error
        })
      },
    })
    return new Controller({ for: cache.of(widgets), reconcile })
  }),
  others: { ...userEditsWidgets, ...userDeletesWidget },
  async always(cluster) {
    const names = (await storedWidgets(cluster)).map(({ metadata }) => metadata.name)
    for (const { metadata } of await stored(cluster, 'configmaps')) {
      assert.ok(names.includes(metadata.name), `The listing ${metadata.name} has outlived its Widget`)
    }
  },
  async eventually(cluster) {
    for (const { metadata } of await storedWidgets(cluster)) assert.equal(metadata.deletionTimestamp, undefined)
    await childrenAreCurrent(cluster)
  },
}

/** Sets a condition and records an Event. Events are best effort, so only the condition is checked. */
const conditions: Program = {
  name: 'controller-conditions-events',
  setup: oneWidget,
  run: runController(({ kube, widgets }, cache) => {
    const events = new EventRecorder(kube, { component: 'painter' })
    return new Controller({
      for: cache.of(widgets),
      async reconcile(widget, { signal }) {
        const message = `The color is ${widget.spec.color}`
        const observedGeneration = widget.metadata.generation
        const ready = { type: 'Ready', status: 'True', reason: 'Painted', message, observedGeneration }
        if (!setCondition(widget, ready)) return
        await widgets.status.apply(widget, { fieldManager: 'test', force: true, signal })
        events.normal(widget, 'Painted', message)
      },
    })
  }),
  others: { ...userEditsWidgets, ...userDeletesWidget },
  async eventually(cluster) {
    for (const widget of await storedWidgets(cluster)) {
      assert.equal(findCondition(widget, 'Ready')?.observedGeneration, widget.metadata.generation)
    }
  },
}

/** Writes a timestamp in whole seconds. The reconcile that this triggers writes the same value, so the loop ends. */
const wholeSeconds: Program = {
  name: 'controller-whole-seconds',
  setup: oneWidget,
  run: runController(
    ({ widgets }, cache) =>
      new Controller({
        for: cache.of(widgets),
        async reconcile({ metadata, spec }, { signal }) {
          const lastSeen = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
          await widgets.status.patch(metadata.name, { status: { color: spec.color, lastSeen } }, 'merge', { signal })
        },
      }),
  ),
  others: userEditsWidgets,
  eventually: statusesAreCurrent,
  allowedWarning: /hot loop/,
}

/** Writes the time every ten seconds, for ever. The predicate skips its own writes. */
const heartbeat: Program = {
  name: 'controller-heartbeat',
  setup: oneWidget,
  run: runController(
    ({ widgets }, cache) =>
      new Controller({
        for: cache.of(widgets),
        predicate: generationChanged,
        async reconcile({ metadata, spec }, { signal }) {
          const status = { color: spec.color, lastSeen: new Date().toISOString() }
          await widgets.status.patch(metadata.name, { status }, 'merge', { signal })
          return { requeueAfterMs: 10_000 }
        },
      }),
  ),
  others: userEditsWidgets,
  eventually: statusesAreCurrent,
}

export const controllers: readonly Program[] = [owns, generatedNames, finalizer, conditions, wholeSeconds, heartbeat]
