// Programs that elect a leader.
import assert from 'node:assert/strict'
import { LeaderElector } from '@freshread/client'
import { runOperator } from '@freshread/client/node'
import {
  inventoryIsCurrent,
  inventoryOf,
  oneWidget,
  replicaChecks,
  storedWidgets,
  userEditsWidgets,
  userScalesWidget,
  widget,
  widgetCrd,
} from '../fixtures.ts'
import type { Context, Program } from '../program.ts'
import { clientsOf, kubeClient } from './clients.ts'
import { childController, childrenAreCurrent, replicaController } from './controllers.ts'
import { repeat } from './rest.ts'

async function campaign(context: Context, identity: string): Promise<void> {
  const { kube, widgets, configMaps } = clientsOf(kubeClient(context))
  const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const elector = new LeaderElector(leases, { name: 'inventory', identity })
  const lead = (signal: AbortSignal): Promise<void> =>
    repeat(signal, 10_000, async () => {
      const { items } = await widgets.list({ signal }).all()
      await configMaps.apply(inventoryOf(items), { fieldManager: 'test', signal })
    })
  while (!context.signal.aborted) await elector.run(lead, { signal: context.signal })
}

/** Runs two candidates for a Lease. The leader polls the Widgets. */
const leaderElector: Program = {
  name: 'leader-elector',
  setup: oneWidget,
  run: (context) => Promise.all([campaign(context, 'pod-1'), campaign(context, 'pod-2')]),
  others: userEditsWidgets,
  eventually: inventoryIsCurrent,
}

const elected: Program = {
  name: 'operator-election',
  setup: oneWidget,
  run: (context) =>
    runOperator({
      name: 'widgets',
      client: kubeClient(context),
      signal: context.signal,
      controllers: ({ kube, cache }) => [replicaController(clientsOf(kube), cache)],
    }),
  others: userScalesWidget,
  ...replicaChecks,
}

const sharded: Program = {
  name: 'operator-shards',
  setup: oneWidget,
  run: (context) =>
    runOperator({
      name: 'widgets',
      shards: 2,
      client: kubeClient(context),
      signal: context.signal,
      controllers: ({ kube, cache }) => [childController(clientsOf(kube), cache)],
    }),
  others: userEditsWidgets,
  eventually: childrenAreCurrent,
}

/** Installs its CRD and a default object at each start. */
const selfInstalling: Program = {
  name: 'operator-installs-crd',
  setup: async () => {},
  async run(context) {
    const { signal } = context
    const client = kubeClient(context)
    await client.apply([widgetCrd, widget('a')], { fieldManager: 'widgets', signal })
    await runOperator({
      name: 'widgets',
      client,
      signal,
      controllers: ({ kube, cache }) => [childController(clientsOf(kube), cache)],
    })
  },
  async eventually(cluster) {
    assert.equal((await storedWidgets(cluster)).length, 1)
    await childrenAreCurrent(cluster)
  },
}

export const operators: readonly Program[] = [leaderElector, elected, sharded, selfInstalling]
