import { describe, expect, it } from 'vitest'
import { builtInResources } from './catalogue.ts'
import { builtInKinds } from './index.ts'

const resources = builtInResources()
const keyOf = ({ group, resource }: { readonly group: string; readonly resource: string }): string =>
  `${group}/${resource}`

describe('builtInResources', () => {
  it('has one record a kind, and only for kinds that there are', () => {
    const known = new Set(resources.map(keyOf))
    const keys = builtInKinds.map(keyOf)
    expect(keys.filter((key) => !known.has(key))).toEqual([])
    expect(keys).toHaveLength(new Set(keys).size)
  })

  it('shows an empty object of the version', () => {
    const find = (name: string, version: string): (typeof resources)[number] =>
      resources.find((resource) => resource.resource === name && resource.version === version)!
    expect(find('pods', 'v1').strategy.emptyObject?.()).toEqual({ spec: { containers: null }, status: {} })
    expect(find('deployments', 'v1').strategy.emptyObject?.()['spec']).toMatchObject({ replicas: 0 })
    expect(Object.keys(find('horizontalpodautoscalers', 'v2').strategy.emptyObject?.() ?? {})).toEqual([
      'spec',
      'status',
    ])
  })
})
