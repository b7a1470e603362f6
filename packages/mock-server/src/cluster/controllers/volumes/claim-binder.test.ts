import { expect, it } from 'vitest'
import { startCluster } from '../../../../test/cluster.ts'

it('asks an external provisioner only once, although the claim changes', async () => {
  const { api, list, settled } = await startCluster()
  await api('storageclasses').create({ metadata: { name: 'external' }, provisioner: 'example.com/disks' })
  await settled()
  await api('persistentvolumeclaims').create({
    metadata: { name: 'data' },
    spec: { storageClassName: 'external', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  })
  await settled()
  await api('persistentvolumeclaims').patch('data', { metadata: { labels: { app: 'web' } } })
  await settled()
  const events = await list('events')
  expect(events.filter(({ reason }) => reason === 'ExternalProvisioning')).toMatchObject([{ count: 1 }])
})
