import { expect, it } from 'vitest'
import { checkOptions } from './options.ts'

it.each([
  ['blockTimeout', 'tuning'],
  ['nodes', 'cluster'],
])('says that %s belongs in %s', (name, parent) => {
  expect(() => checkOptions({ [name]: 2 })).toThrow(`pass it as { ${parent}: { ${name}: … } }`)
})
