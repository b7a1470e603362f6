import type { Scenarios } from '../scenario.ts'
import { labels, LONG_GRACE, NEVER_READY, podSpec, selector, SLOW_STOP, workload } from './specs.ts'

export const services: Scenarios = {
  async 'endpoints-readiness'(run) {
    await run.create('services', 'web', { selector: labels, ports: [{ port: 80, targetPort: 8080 }] })
    await run.check('no pods')
    await run.create('pods', 'ready', podSpec(LONG_GRACE, SLOW_STOP), { labels })
    await run.create('pods', 'unready', podSpec(NEVER_READY), { labels })
    await run.check('two pods')
    await run.api('pods').delete('ready')
    await run.check('terminating')
    await run.api('services').delete('web')
    await run.check('deleted')
  },

  async 'endpoints-named-ports'(run) {
    await run.create('pods', 'a', podSpec({}, { ports: [{ name: 'http', containerPort: 81 }] }), { labels })
    await run.create('pods', 'b', podSpec({}, { ports: [{ name: 'http', containerPort: 82 }] }), { labels })
    await run.create('pods', 'c', podSpec(), { labels })
    await run.create(
      'services',
      'web',
      { selector: labels, ports: [{ name: 'web', port: 80, targetPort: 'http', appProtocol: 'http' }] },
      { labels },
    )
    await run.check('grouped by port')
    await run.patchSpec('services', 'web', { selector: { app: 'other' } })
    await run.check('selector changed')
  },

  async 'endpoints-headless'(run) {
    await run.create('pods', 'a', podSpec({ hostname: 'a', subdomain: 'web', ...NEVER_READY }), { labels })
    await run.create('services', 'web', { selector: labels, clusterIP: 'None', publishNotReadyAddresses: true })
    await run.check('published')
  },

  async 'endpoints-mirroring'(run) {
    await run.create('services', 'web', { ports: [{ port: 80 }] })
    await run
      .api('endpoints')
      .create({ metadata: { name: 'web' }, subsets: [{ addresses: [{ ip: '192.0.2.1' }], ports: [{ port: 80 }] }] })
    await run.check('mirrored')
    await run.api('services').delete('web')
    await run.check('deleted')
  },

  async 'budget-min-available'(run) {
    await run.create('poddisruptionbudgets', 'web', { selector, minAvailable: 1 })
    await run.check('no pods')
    await run.create('pods', 'a', podSpec(), { labels })
    await run.create('pods', 'b', podSpec(), { labels })
    await run.check('one to spare')
    await run.api('pods').client.request({
      method: 'POST',
      path: `/api/v1/namespaces/${run.namespace}/pods/a/eviction`,
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'a' } },
    })
    await run.check('evicted')
  },

  async 'budget-percentage'(run) {
    await run.create('deployments', 'web', workload(3))
    await run.settle()
    await run.create('poddisruptionbudgets', 'web', { selector, maxUnavailable: '50%' })
    await run.check('rounded up')
    await run.create('pods', 'stray', podSpec(), { labels })
    await run.check('unmanaged pod')
  },
}
