import { describe, expect, it } from 'vitest'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../test/scripted.ts'
import { LIST, OBJECT, after, setup } from '../../../test/scripted-session.ts'
import { FreshReadSession } from '../fresh-read-session.ts'

/** Storage is at version 9, and the watch cache at 7. */
const server: Scripted = ({ searchParams, pathname }) => {
  if (Number(searchParams.get('resourceVersion')) > 7) return NOT_YET
  return pathname.endsWith('configmaps') ? configMapList('9') : configMap('a', '7')
}

/** Reads `url` with a token of `version` in a new session, and returns the query of its first attempt. */
async function readWith(shared: FreshReadSession, url: string, version: string): Promise<string | undefined> {
  const { fetch, session, clock, queries } = setup([server])
  session.shareCapabilitiesWith(shared)
  session.fromToken(`v2_${btoa(JSON.stringify({ [new URL(url).origin]: { configmaps: version } }))}`)
  await after(clock, 10_000, fetch(`${url}?resourceVersion=0`))
  return queries()[0]
}

describe.each([LIST, OBJECT])('after a pinned read of %s has timed out', (url) => {
  it('other sessions stop pinning if storage had reached the version', async () => {
    const shared = new FreshReadSession()
    await readWith(shared, url, '9')
    expect(await readWith(shared, url, '7')).toBe('')
  })

  it('other sessions keep pinning if the version is from the future', async () => {
    const shared = new FreshReadSession()
    await readWith(shared, url, '999999')
    expect(await readWith(shared, url, '7')).toContain('resourceVersion=7')
  })
})
