import { describe, expect, it } from 'vitest'
import { podQuota } from './pod-quota.ts'

describe('podQuota', () => {
  it('names the resources that containers do not specify', () => {
    const resources = { requests: { cpu: '500m', memory: '1Gi' }, limits: { cpu: '1' } }
    const object = { metadata: {}, spec: { containers: [{ name: 'a', resources }, { name: 'b' }] } }
    expect(podQuota.missing!(object, ['pods', 'requests.cpu', 'limits.memory'])).toBe(
      'must specify limits.memory for: a,b; requests.cpu for: b',
    )
    expect(podQuota.missing!(object, ['pods'])).toBeUndefined()
  })
})
