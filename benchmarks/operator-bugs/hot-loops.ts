// Operators that reconcile endlessly. The scenarios do not check for the loop, because explore() must detect it.
import { operator } from './operator.ts'
import { hasChildren, isReady, type Bug } from './scenario.ts'

export const hotLoopBugs: readonly Bug[] = [
  {
    name: 'status-timestamp-rewritten',
    report: 'https://github.com/strimzi/strimzi-kafka-operator/issues/13079',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          if (isFixed && database.status?.['phase'] === 'Ready') return
          await api.setStatus(database, { phase: 'Ready', lastTransitionTime: new Date().toISOString() })
        },
      }),
      eventually: isReady,
    }),
  },
  {
    name: 'whole-second-timestamp-rewritten',
    report: 'https://github.com/rabbitmq/messaging-topology-operator/pull/251',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          const now = new Date().toISOString().replace(/\.\d+/, '')
          const lastTransitionTime = isFixed ? (database.status?.['lastTransitionTime'] ?? now) : now
          await api.databases.status.update({ ...database, status: { phase: 'Ready', lastTransitionTime } })
        },
      }),
      eventually: isReady,
    }),
  },
  {
    name: 'attempt-counter-defeats-backoff',
    report: 'https://github.com/qvest-digital/mxl-k8s/issues/244',
    scenario: (isFixed) => ({
      run(context) {
        // A dependency is down for the first 45 seconds.
        const availableAt = Date.now() + 45_000
        let retryAt = 0
        return operator({
          async reconcile(database, api) {
            if (Date.now() >= availableAt) return api.setStatus(database, { phase: 'Ready' })
            if (!isFixed || Date.now() >= retryAt) {
              retryAt = Date.now() + 30_000
              await api.setStatus(database, { attempts: Number(database.status?.['attempts'] ?? 0) + 1 })
            }
            return { requeueAfterMs: retryAt - Date.now() }
          },
        })(context)
      },
      eventually: isReady,
    }),
  },
  {
    name: 'random-order-rewrites-child',
    report: 'https://github.com/devfile/devworkspace-operator/issues/849',
    scenario: (isFixed) => ({
      run: operator({
        async reconcile(database, api) {
          const sources = Array.from({ length: 12 }, (_, index) => `settings-${index}`).sort(() => Math.random() - 0.5)
          const data = { envFrom: (isFixed ? sources.toSorted() : sources).join() }
          const deployment = await api.getChild('deployment')
          if (!deployment) await api.ensureChild(database, 'deployment', data)
          else if (deployment.data?.['envFrom'] !== data.envFrom) await api.children.patch('deployment', { data })
        },
      }),
      eventually: hasChildren('deployment'),
    }),
  },
]
