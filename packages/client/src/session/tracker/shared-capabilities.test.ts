import { describe, expect, it } from 'vitest'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, after, setup } from '../../../test/support/stubs/scripted-session.ts'
import { delay } from '../../lib/clock.ts'
import { FreshReadSession } from '../fresh-read-session.ts'

/** Storage is at version 9, and the watch cache at 7. */
function server({ searchParams, pathname }: URL, storage = '9'): Scripted {
  if (Number(searchParams.get('resourceVersion')) > 7) return NOT_YET
  return pathname.endsWith('configmaps') ? configMapList(storage) : configMap('a', '7')
}

/** Reads `url` with a token of `version` in a new session, and returns the query of its first attempt. */
async function readWith(
  shared: FreshReadSession,
  url: string,
  version: string,
  startTimes = [0],
): Promise<string | undefined> {
  const { fetch, session, clock, queries } = setup([(sent) => server(sent, clock.now() - start > 8000 ? '20' : '9')], {
    share: false,
    warn() {},
  })
  const start: number = clock.now()
  session.shareCapabilitiesWith(shared)
  session.fromToken(`v2_${btoa(JSON.stringify({ [new URL(url).origin]: { configmaps: version } }))}`)
  const reads = startTimes.map((ms) =>
    delay(clock, ms)
      .then(() => fetch(ms > 8000 ? LIST : `${url}?resourceVersion=0`))
      .then((response) => response.text()),
  )
  await after(clock, 10_000, Promise.all(reads))
  return queries()[0]
}

describe.each([LIST, OBJECT])('after a pinned read of %s has timed out', (url) => {
  it('other sessions stop pinning if storage had reached the version', async () => {
    const shared = new FreshReadSession()
    await readWith(shared, url, '9')
    expect(await readWith(shared, url, '7')).toBe('')
  })

  it('other sessions keep pinning if a concurrent read has already discarded the forged version', async () => {
    const shared = new FreshReadSession()
    await readWith(shared, url, '999999', [0, 1000])
    expect(await readWith(shared, url, '7')).toContain('resourceVersion=7')
  })

  it('other sessions keep pinning if storage reaches a forged version later', async () => {
    const shared = new FreshReadSession()
    await readWith(shared, url, '15', [0, 9000])
    expect(await readWith(shared, url, '7')).toContain('resourceVersion=7')
  })

  it('other sessions keep pinning if the version is from the future', async () => {
    const shared = new FreshReadSession()
    await readWith(shared, url, '999999')
    expect(await readWith(shared, url, '7')).toContain('resourceVersion=7')
  })
})
