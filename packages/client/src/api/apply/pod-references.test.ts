import { expect, it } from 'vitest'
import { referencesOf } from './pod-references.ts'

const container = (fields: object) => ({ containers: [fields] })
const volume = (source: object) => ({ volumes: [source] })

it.each<[string, object]>([
  ['ServiceAccount', { serviceAccountName: 'a' }],
  ['ServiceAccount', { serviceAccount: 'a' }],
  ['Secret', { imagePullSecrets: [{ name: 'a' }] }],
  ['Secret', container({ env: [{ valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }] })],
  ['Secret', volume({ secret: { secretName: 'a' } })],
  ['Secret', volume({ azureFile: { secretName: 'a' } })],
  ['Secret', volume({ projected: { sources: [{ secret: { name: 'a' } }] } })],
  ['ConfigMap', container({ envFrom: [{ configMapRef: { name: 'a' } }] })],
  ['ConfigMap', volume({ configMap: { name: 'a', items: [{ key: 'b' }] } })],
])('finds the %s in %j', (kind, spec) => {
  expect(referencesOf(spec).filter((each) => each.kind)).toEqual([{ kind, name: 'a' }])
})

it.each([
  container({ name: 'a' }),
  container({ env: [{ value: 'a' }] }),
  container({ args: ['a'] }),
  volume({ persistentVolumeClaim: { claimName: 'a' } }),
  { secretStore: { secretRef: { name: 'a' } } },
])('finds only a mention in %j', (spec) => {
  expect(referencesOf(spec)).toEqual([{ name: 'a' }])
})

it.each([undefined, null, 5, { secret: null }, { secret: { name: 5 } }])('finds nothing in %j', (spec) => {
  expect(referencesOf(spec)).toEqual([])
})
