// Runs "Masked values" in docs/client/editing.md.
import { expect, it } from 'vitest'
import type { KubeObject } from '../../packages/client/src/index.ts'
import { samplesOf } from '../../scripts/samples.ts'
import { importSample } from './sample-folder.ts'

type MergeConfirmed = (original: object, edited: object, current: KubeObject, confirmed: string[]) => KubeObject

const secret = (members: object) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { uid: 'u' }, ...members })

it('saves a masked value once the user has confirmed it, and keeps the others', async () => {
  const { code } = samplesOf('docs/client/editing.md').find((sample) => sample.code.includes('mergeConfirmed'))!
  const { mergeConfirmed } = await importSample<{ mergeConfirmed: MergeConfirmed }>(code)
  const original = secret({ data: { password: '***', token: '***' } })
  const edited = { ...original, stringData: { password: 'typed' } }
  const current = secret({ data: { password: btoa('old'), token: btoa('rotated') } })

  expect(() => mergeConfirmed(original, edited, current, [])).toThrow('data.password')
  expect(mergeConfirmed(original, edited, current, ['data.password'])).toEqual(
    secret({ data: { password: btoa('typed'), token: btoa('rotated') } }),
  )
})
