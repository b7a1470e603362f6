import { describe, expect, it } from 'vitest'
import type { ExportedPins } from '../../../packages/client/src/index.ts'
import { setup } from '../../../packages/client/test/support/stubs/scripted-session.ts'
import { configMap } from '../../../packages/client/test/support/stubs/scripted.ts'
import { recordsOf, releasesWith } from './records.ts'

const samplesOf = (release: string) =>
  recordsOf<{ after: string; pins: ExportedPins; token: string }>(release, 'pins.jsonl')

describe.each(releasesWith('pins.jsonl'))('release %s', (release) => {
  describe.each(['pins', 'token'])('%s', (format) => {
    it.each(samplesOf(release))('after $after pin later reads', async ({ pins, token }) => {
      const { session, fetch, queries, clock } = setup([configMap('a', '99')], { plainReads: 'after-write' })
      // Plain reads are pinned only shortly after the write, so this also checks the recorded time.
      await clock.step(pins.writtenAt?.['http://kube.test']?.configmaps ?? 0)
      if (format === 'pins') session.importPins(pins)
      else session.fromToken(token)
      const expected = JSON.parse(JSON.stringify(pins.servers).replace(/![^"]*/g, '!'))
      expect(session.exportPins().servers).toEqual(expected)
      const pin = expected['http://kube.test']?.configmaps ?? '!'
      await fetch(
        `http://kube.test/api/v1/namespaces/shop/configmaps/a${pin.endsWith('!') ? '?resourceVersion=0' : ''}`,
      )
      expect(queries()).toEqual([pin.endsWith('!') ? '' : `?resourceVersion=${pin}`])
    })
  })
})

it.each(samplesOf('d513c27'))('the token after $after is unchanged since d513c27', async ({ pins, token }) => {
  const { session, clock } = setup([])
  await clock.step(Date.UTC(2030, 0))
  expect(session.importPins(pins).toToken()).toBe(token)
})
