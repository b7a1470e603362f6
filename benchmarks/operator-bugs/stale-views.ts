import assert from 'node:assert/strict'
import { Api, childOf, operator } from './operator.ts'
import {
  hasAtMostOneChild,
  hasChildren,
  storedChildren,
  storedDatabase,
  userDeletes,
  userRecreates,
  type Bug,
} from './scenario.ts'

export const staleViewBugs: readonly Bug[] = [
  {
    name: 'stale-count-creates-extra-pod',
    report: 'https://github.com/ray-project/kuberay/issues/715',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          const pods = isFixed ? (await api.children.list().all()).items : await api.listStale(api.children)
          if (pods.length === 0) await api.children.create(childOf(database, { generateName: 'worker-' }))
          await api.setStatus(database, { phase: 'Ready' })
        },
      }),
      always: hasAtMostOneChild,
    }),
  },
  {
    name: 'stale-deletion-hits-successor',
    report: 'https://github.com/pravega/zookeeper-operator/issues/312',
    scenario: (isFixed) => ({
      // This operator polls, because a FreshRead informer never goes back in time.
      async run(context) {
        const api = new Api(context)
        const [database] = await api.listStale(api.databases)
        if (!database) return
        const volume = `volume-${database.metadata.uid}`
        if (database.metadata.deletionTimestamp) {
          await (isFixed ? api.deleteChild(volume) : api.children.deleteCollection())
          await api.removeFinalizer(database)
        } else if (!database.status) {
          await api.addFinalizer(database)
          await api.ensureChild(database, volume)
          await api.setStatus(database, { volume })
        }
      },
      others: { ...userDeletes, ...userRecreates },
      always: async (kube) => {
        const database = await storedDatabase(kube)
        if (!database?.status || database.metadata.deletionTimestamp) return
        const names = (await storedChildren(kube)).map(({ metadata }) => metadata.name)
        assert.ok(names.includes(String(database.status['volume'])), 'A volume in use was deleted')
      },
    }),
  },
  {
    name: 'deleted-child-not-recreated',
    report: 'https://github.com/appsody/appsody-operator/issues/184',
    scenario: (isFixed) => ({
      run: operator({
        watchesChildren: isFixed,
        async reconcile(database, api) {
          await api.ensureChild(database, 'service')
          await api.setStatus(database, { phase: 'Ready' })
        },
      }),
      others: { 'a user deletes the service': (kube) => new Api(kube).deleteChild('service') },
      eventually: hasChildren('service'),
    }),
  },
]
