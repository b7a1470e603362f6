import { describe, expect, it } from 'vitest'
import { internalValue } from './internal-value.ts'

describe('internalValue', () => {
  it('includes every field under its Go name', () => {
    expect(internalValue('policy.PodDisruptionBudgetSpec', { minAvailable: 1, maxUnavailable: '5%' })).toEqual({
      MinAvailable: 1,
      Selector: null,
      MaxUnavailable: '5%',
      UnhealthyPodEvictionPolicy: null,
    })
  })

  it('keeps the JSON of types with a custom encoding', () => {
    const affinity = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'a', operator: 'Exists' }] }] } }
    expect(internalValue('*core.VolumeNodeAffinity', affinity)).toEqual({
      Required: {
        NodeSelectorTerms: [{ MatchExpressions: [{ Key: 'a', Operator: 'Exists', Values: null }], MatchFields: null }],
      },
    })
    expect(internalValue('core.ResourceRequirements', { limits: { memory: '1Gi', cpu: '1' } })).toMatchObject({
      Limits: { cpu: '1', memory: '1Gi' },
    })
  })

  it('inlines the metadata fields if the internal Go type embeds ObjectMeta', () => {
    const template = internalValue('core.PodTemplateSpec', {
      metadata: { labels: { a: 'b' } },
      spec: { serviceAccountName: 's' },
    })
    expect(template).toMatchObject({
      labels: { a: 'b' },
      Spec: { ServiceAccountName: 's', Containers: null, HostNetwork: false },
    })
  })

  it('returns null for nil pointers', () => {
    expect(internalValue('*rbac.Subject', undefined)).toBeNull()
    expect(internalValue('rbac.Subject', undefined)).toEqual({ APIGroup: '', Kind: '', Name: '', Namespace: '' })
  })
})
