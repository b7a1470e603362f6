import assert from 'node:assert/strict'
import type { KubeServer } from '@freshread/mock-server'
import { childOf, isAlreadyExists, operator } from './operator.ts'
import {
  hasAtMostOneChild,
  hasChildren,
  isReady,
  storedChildren,
  storedDatabase,
  userResizes,
  type Bug,
} from './scenario.ts'

async function bothChildrenHaveItsSize(kube: KubeServer): Promise<void> {
  const { size } = (await storedDatabase(kube))!.spec
  const sizes = (await storedChildren(kube)).map(({ data }) => data?.['size'])
  assert.deepEqual(sizes, [size, size])
}

export const interruptionBugs: readonly Bug[] = [
  {
    name: 'second-child-never-created',
    report: 'https://github.com/percona/percona-server-mongodb-operator/pull/797',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          if (!isFixed && (await api.getChild('tls'))) return
          await api.ensureChild(database, 'tls')
          await api.ensureChild(database, 'tls-internal')
        },
      }),
      eventually: hasChildren('tls', 'tls-internal'),
    }),
  },
  {
    name: 'restart-forgotten-after-config-change',
    report: 'https://github.com/konpyutaika/nifikop/issues/49',
    scenario: (isFixed) => ({
      run: operator({
        electsLeader: true,
        async reconcile(database, api) {
          const { size } = database.spec
          const config = await api.getChild('config')
          if (!config) await api.ensureChild(database, 'config', { size })
          else if (config.data?.['size'] !== size) {
            await api.children.patch('config', { data: { size } })
            return api.setStatus(database, { phase: 'OutOfSync' })
          }
          const needsRestart = isFixed
            ? (await api.getChild('pod'))?.data?.['size'] !== size
            : database.status?.['phase'] === 'OutOfSync'
          if (needsRestart) await api.deleteChild('pod')
          await api.ensureChild(database, 'pod', { size })
          await api.setStatus(database, { phase: 'Ready' })
        },
      }),
      others: userResizes,
      eventually: bothChildrenHaveItsSize,
    }),
  },
  {
    name: 'volume-resize-forgotten',
    report: 'https://github.com/rabbitmq/cluster-operator/issues/782',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          const { size } = database.spec
          await api.ensureChild(database, 'volume', { size })
          const current = await api.getChild(isFixed ? 'volume' : 'stateful-set')
          if (current && current.data?.['size'] !== size) {
            await api.deleteChild('stateful-set')
            await api.children.patch('volume', { data: { size } })
          }
          await api.ensureChild(database, 'stateful-set', { size })
        },
      }),
      others: userResizes,
      eventually: bothChildrenHaveItsSize,
    }),
  },
  {
    name: 'duplicate-before-id-is-recorded',
    report: 'https://github.com/aws-controllers-k8s/community/issues/2062',
    scenario: (isFixed) => ({
      run: operator({
        watchesChildren: false,
        async reconcile(database, api) {
          if (database.status?.['network']) return
          const existing = isFixed ? (await api.children.list().all()).items[0] : undefined
          const network = existing ?? (await api.children.create(childOf(database, { generateName: 'network-' })))
          await api.setStatus(database, { phase: 'Ready', network: network.metadata.name! })
        },
      }),
      always: hasAtMostOneChild,
      eventually: isReady,
    }),
  },
  {
    name: 'status-stays-failed-after-recovery',
    report: 'https://github.com/ricoberger/vault-secrets-operator/pull/276',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          try {
            if (!isFixed && database.status && (await api.getChild('secret'))) return
            await api.ensureChild(database, 'secret')
          } catch (error) {
            await api.setStatus(database, { phase: 'Failed' })
            throw error
          }
          await api.setStatus(database, { phase: 'Ready' })
        },
      }),
      eventually: isReady,
    }),
  },
  {
    name: 'already-exists-is-fatal',
    report: 'https://github.com/grpc/test-infra/pull/105',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          if (database.status?.['phase'] === 'Failed') return
          try {
            const pods = await api.listStale(api.children)
            if (pods.length === 0) await api.children.create(childOf(database, { name: 'pod' }))
          } catch (error) {
            if (!isAlreadyExists(error)) throw error
            if (!isFixed) return api.setStatus(database, { phase: 'Failed' })
          }
          await api.setStatus(database, { phase: 'Ready' })
        },
      }),
      eventually: isReady,
    }),
  },
]
