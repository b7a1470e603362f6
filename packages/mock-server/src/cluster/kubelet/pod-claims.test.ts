import { describe, expect, it } from 'vitest'
import { deployment } from '../../../../../test/support/objects.ts'
import { captureWarnings, plainPod, startCluster } from '../../../test/cluster.ts'

const OPTIONS = { fieldManager: 'test' }
const devices = { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }] } }

describe.each([
  ['ResourceClaim', 'resourceClaimName', devices],
  ['ResourceClaimTemplate', 'resourceClaimTemplateName', { spec: devices }],
])('a pod with a %s', (kind, field, spec) => {
  const claim = { apiVersion: 'resource.k8s.io/v1', kind, metadata: { name: 'gpu' }, spec }
  const resourceClaims = [{ name: 'gpu', [field]: 'gpu' }]

  async function start(mode: 'guess' | 'strict') {
    const warnings = captureWarnings()
    const cluster = await startCluster({ mode })
    const phase = async () => {
      await cluster.settled()
      return (await cluster.list('pods'))[0].status.phase
    }
    return { ...cluster, warnings, phase, create: () => cluster.api('pods').create(plainPod('a', { resourceClaims })) }
  }

  it('runs with a warning if that is missing', async () => {
    const { create, phase, warnings } = await start('guess')
    await create()
    expect(await phase()).toBe('Running')
    expect(warnings).toEqual([expect.stringContaining(`the ${kind} "gpu" does not exist. Assuming that`)])
  })

  it('waits for it in strict mode', async () => {
    const { client, create, phase, warnings } = await start('strict')
    await create()
    expect(await phase()).toBe('Pending')
    expect(warnings).toEqual([expect.stringContaining('This fails in strict mode')])
    await client.apply(claim, OPTIONS)
    expect(await phase()).toBe('Running')
  })

  it.each(['guess', 'strict'] as const)('has no warning in the mode %s if it follows in the manifest', async (mode) => {
    const { client, phase, warnings } = await start(mode)
    const workload = deployment('a')
    Object.assign((workload.spec as { template: { spec: object } }).template.spec, { resourceClaims })
    await client.apply([workload, claim], OPTIONS)
    expect(await phase()).toBe('Running')
    expect(warnings).toEqual([])
  })
})

it('a missing pull secret causes an Event, and the pod still runs', async () => {
  const { api, settled, list } = await startCluster({ mode: 'strict' })
  await api('secrets').create({ metadata: { name: 'present' } })
  await api('pods').create(plainPod('a', { imagePullSecrets: [{ name: 'present' }, { name: 'registry' }] }))
  await settled()
  expect((await list('events')).filter(({ type }) => type === 'Warning')).toMatchObject([
    { reason: 'FailedToRetrieveImagePullSecret', message: expect.stringContaining('(registry)') },
  ])
  expect(await list('pods')).toMatchObject([{ status: { phase: 'Running' } }])
})
