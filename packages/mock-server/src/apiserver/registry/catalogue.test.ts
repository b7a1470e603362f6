import { describe, expect, it } from 'vitest'
import { builtInResources } from './catalogue.ts'
import { builtInKinds } from './index.ts'

const resources = builtInResources()
const keyOf = ({ group, resource }: { readonly group: string; readonly resource: string }): string =>
  `${group}/${resource}`

describe('builtInResources', () => {
  it('has one record per kind, and only for existing kinds', () => {
    const known = new Set(resources.map(keyOf))
    const keys = builtInKinds.map(keyOf)
    expect(keys.filter((key) => !known.has(key))).toEqual([])
    expect(keys).toHaveLength(new Set(keys).size)
  })

  it("provides an empty object for the resource's API version", () => {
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
