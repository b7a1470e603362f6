import { expect, it } from 'vitest'
import { configMap } from '../../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, setup, write } from '../../../test/support/stubs/scripted-session.ts'

it('reads consistently once after maxObjects overflows, and then pins again', async () => {
  const created = [configMap('a', '7'), configMap('b', '8'), configMap('c', '9')]
  const { fetch, queries } = setup([...created, configMap('a', '7')], { maxObjects: 2 })
  for (const _ of created) await fetch(LIST, write)
  await fetch(`${OBJECT}?resourceVersion=0`)
  await fetch(`${OBJECT}?resourceVersion=0`)
  expect(queries().slice(created.length)).toEqual(['', '?resourceVersion=7'])
})
