import { expect, it } from 'vitest'
import { PlainSpecs } from './plain-specs.ts'

const variable = { name: 'A', value: '1' }
const container = { name: 'main', image: 'a', env: [variable] }
const volume = { name: 'v', emptyDir: {} }
const nodeSelector = { name: 'n', value: 'v' }
const spec = { containers: [container], volumes: [volume], nodeSelector, tolerations: [{ key: 'k', value: 'v' }] }

const of = (changes: object): object => ({ ...spec, containers: [{ ...container, ...changes }] })

it.each<[string, boolean, object]>([
  ['the same', true, structuredClone(spec)],
  ['another value of a variable', true, of({ env: [{ name: 'A', value: '2' }] })],
  ['a reference in the value of a variable', false, of({ env: [{ name: 'A', value: '$(A)' }] })],
  ['another variable', false, of({ env: [{ name: 'B', value: '1' }] })],
  ['a value that comes from elsewhere, too', false, of({ env: [{ ...variable, valueFrom: {} }] })],
  ['a variable without a value', false, of({ env: [{ name: 'A' }] })],
  ['one more variable', false, of({ env: [variable, variable] })],
  ['another image', false, of({ image: 'b' })],
  ['one field more', false, of({ tty: true })],
  ['one field less', false, { ...spec, volumes: undefined }],
  ['another value of a label that is called so', false, { ...spec, nodeSelector: { ...nodeSelector, value: 'w' } }],
  ['another value that is not that of a name', false, { ...spec, tolerations: [{ key: 'k', value: 'w' }] }],
])('knows a spec with %s: %s', (_, known, other) => {
  const specs = new PlainSpecs()
  specs.add(spec)
  expect(specs.has(JSON.parse(JSON.stringify(other)))).toBe(known)
})

it('forgets those whose rules depend on the name of the pod', () => {
  const specs = new PlainSpecs()
  const own = { ...spec, volumes: [{ name: 'v', ephemeral: {} }] }
  specs.add(own)
  expect(specs.has(own)).toBe(false)
})
