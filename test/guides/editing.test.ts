// Runs "Masked values" in docs/client/editing.md.
import { expect, it } from 'vitest'
import type { KubeObject } from '../../packages/client/src/index.ts'
import { importSample, sampleWith } from './sample-folder.ts'

type MergeConfirmed = (original: object, edited: object, current: KubeObject, confirmed: string[]) => KubeObject

const secret = (members: object) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { uid: 'u' }, ...members })

const original = secret({ data: { password: '****', token: '****' } })
const current = secret({ data: { password: btoa('old'), token: btoa('rotated') } })
const sample = () =>
  importSample<{ mergeConfirmed: MergeConfirmed }>(sampleWith('docs/client/editing.md', 'mergeConfirmed'))

it('saves a masked value once the user has confirmed it, and keeps the others', async () => {
  const { mergeConfirmed } = await sample()
  const edited = { ...original, stringData: { password: 'typed' } }

  expect(() => mergeConfirmed(original, edited, current, [])).toThrow('data.password')
  expect(mergeConfirmed(original, edited, current, ['data.password'])).toEqual(
    secret({ data: { password: btoa('typed'), token: btoa('rotated') } }),
  )
})

it.each([
  ['renames', { renamed: '****', token: '****' }],
  ['copies', { copy: '****', password: '****', token: '****' }],
])('does not save the mask if the user %s an entry', async (_, data) => {
  const { mergeConfirmed } = await sample()
  expect(() => mergeConfirmed(original, secret({ data }), current, ['data.password'])).toThrow('Enter a value')
})
