import assert from 'node:assert/strict'
import { Api, FINALIZER, operator, type Database, type OperatorOptions } from './operator.ts'
import { hasChildren, storedDatabase, userDeletes, type Bug } from './scenario.ts'

async function provision(database: Database, api: Api): Promise<void> {
  await api.addFinalizer(database)
  await api.ensureChild(database, 'volume')
  await api.setStatus(database, { phase: 'Ready' })
}

async function finalize(database: Database, api: Api): Promise<void> {
  await api.deleteChild('volume')
  await api.removeFinalizer(database)
}

/** The scenario of an operator that must delete its volume with the Database. */
function deletion(options: OperatorOptions): ReturnType<Bug['scenario']> {
  return { run: operator(options), others: userDeletes, eventually: hasChildren('volume') }
}

const BACKUP_FINALIZER = 'example.com/backup'

export const finalizerBugs: readonly Bug[] = [
  {
    name: 'finalizer-removed-before-clean-up',
    report: 'https://github.com/kubernetes-csi/external-snapshotter/issues/209',
    scenario: (isFixed) =>
      deletion({
        electsLeader: true,
        async reconcile(database, api) {
          if (!database.metadata.deletionTimestamp) return provision(database, api)
          if (isFixed) return finalize(database, api)
          await api.removeFinalizer(database)
          await api.deleteChild('volume')
        },
      }),
  },
  {
    name: 'clean-up-error-only-logged',
    report: 'https://github.com/openkube-hub/KubeUser/pull/112',
    scenario: (isFixed) =>
      deletion({
        async reconcile(database, api) {
          if (!database.metadata.deletionTimestamp) return provision(database, api)
          if (isFixed) return finalize(database, api)
          await api.deleteChild('volume').catch(console.error)
          await api.removeFinalizer(database)
        },
      }),
  },
  {
    name: 'finalizer-stored-after-side-effect',
    report: 'https://github.com/outscale/cluster-api-provider-outscale/issues/917',
    scenario: (isFixed) =>
      deletion({
        async reconcile(database, api) {
          if (database.metadata.deletionTimestamp) return finalize(database, api)
          if (isFixed) await api.addFinalizer(database)
          await api.ensureChild(database, 'volume')
          if (!isFixed) await api.addFinalizer(database)
        },
      }),
  },
  {
    name: 'clean-up-fails-on-404',
    report: 'https://github.com/aclerici38/pocket-id-operator/issues/545',
    scenario: (isFixed) =>
      deletion({
        watchesChildren: false,
        async reconcile(database, api) {
          if (!database.metadata.deletionTimestamp) return provision(database, api)
          if (isFixed) return finalize(database, api)
          await api.children.delete('volume')
          await api.removeFinalizer(database)
        },
      }),
  },
  {
    name: 'clean-up-trusts-stale-list',
    report: 'https://github.com/pingcap/tidb-operator/issues/6532',
    scenario: (isFixed) =>
      deletion({
        watchesChildren: false,
        async reconcile(database, api) {
          if (!database.metadata.deletionTimestamp) return provision(database, api)
          const children = isFixed ? (await api.children.list().all()).items : await api.listStale(api.children)
          for (const { metadata } of children) await api.deleteChild(metadata.name!)
          await api.removeFinalizer(database)
        },
      }),
  },
  {
    name: 'clean-up-relies-on-delete-event',
    report: 'https://github.com/zalando/postgres-operator/pull/941',
    scenario: (isFixed) =>
      deletion({
        async reconcile(database, api) {
          if (database.metadata.deletionTimestamp) return finalize(database, api)
          if (isFixed) await api.addFinalizer(database)
          await api.ensureChild(database, 'volume')
        },
        onDeleted: (api) => api.deleteChild('volume'),
      }),
  },
  {
    name: 'patch-drops-another-finalizer',
    report: 'https://github.com/tigera/operator/pull/4492',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          if (isFixed) return api.addFinalizer(database)
          const { finalizers = [] } = database.metadata
          if (finalizers.includes(FINALIZER)) return
          await api.databases.patch('db', { metadata: { finalizers: [...finalizers, FINALIZER] } })
        },
      }),
      others: {
        'a backup controller adds its finalizer': async (kube) => {
          const { finalizers = [] } = (await storedDatabase(kube))!.metadata
          const metadata = { labels: { backup: 'yes' }, finalizers: [...finalizers, BACKUP_FINALIZER] }
          await new Api(kube).databases.patch('db', { metadata })
        },
      },
      always: async (kube) => {
        const { labels, finalizers = [] } = (await storedDatabase(kube))!.metadata
        assert.equal(finalizers.includes(BACKUP_FINALIZER), labels?.['backup'] === 'yes')
      },
    }),
  },
]
