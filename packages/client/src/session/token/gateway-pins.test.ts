import { describe, expect, it, vi } from 'vitest'
import { type Fetch, FreshReadSession, KubeClient, wrapFetch } from '../../index.ts'

const HUB = 'https://hub.test'
const CLUSTER = `${HUB}/api/v1/proxy/prod/k8s`
const fetch = async () => Response.json({ metadata: { name: 'a', resourceVersion: '5' } })

async function pinsAfterWrite(session: FreshReadSession) {
  await wrapFetch(fetch, session)(`${CLUSTER}/api/v1/nodes/a`, { method: 'PUT', body: '{}' })
  return session.exportPins().servers
}

it('exports the version of a write behind an inferred prefix', async () => {
  expect(await pinsAfterWrite(new FreshReadSession())).toEqual({ [CLUSTER]: { nodes: '5' } })
})

/** Returns the query with which a session sends a list of Pods at version 0. */
async function cachedQuery(session: FreshReadSession): Promise<string> {
  const send = vi.fn<Fetch>(fetch)
  await wrapFetch(send, session)(`${CLUSTER}/api/v1/pods?resourceVersion=0`)
  return new URL(send.mock.lastCall![0] as string).search
}

const withToken = (pins: object) => new FreshReadSession().fromToken(`v2_${btoa(JSON.stringify(pins))}`)

describe.each([
  ['a version, as 0.6.0 writes it', '9'],
  ['a mark, as 0.13.0 writes it', '!'],
  ['both', '9!'],
])("a token with a pin at the gateway's former address (%s)", (_, proxy) => {
  it('makes a cached read of the cluster consistent', async () => {
    expect(await cachedQuery(withToken({ [HUB]: { proxy } }))).toBe('')
  })

  it('does so although it has a pin of that cluster too', async () => {
    expect(await cachedQuery(withToken({ [HUB]: { proxy }, [CLUSTER]: { nodes: '5' } }))).toBe('')
  })

  it('does so after another session has written to the cluster and passed the token on', async () => {
    const relay = withToken({ [HUB]: { proxy } })
    await pinsAfterWrite(relay)
    expect(await cachedQuery(new FreshReadSession().fromToken(relay.toToken()))).toBe('')
  })
})

it('a token without such a pin leaves the cached reads of other resources alone', async () => {
  expect(await cachedQuery(withToken({ [HUB]: { users: '9' }, [CLUSTER]: { nodes: '5' } }))).toBe('?resourceVersion=0')
})

it('exports the version if `servers` lists the prefix', async () => {
  expect(await pinsAfterWrite(new FreshReadSession({ servers: [CLUSTER] }))).toEqual({ [CLUSTER]: { nodes: '5' } })
})

it("exports the version if a client's base URL has the prefix", async () => {
  const kube = new KubeClient({ baseURL: CLUSTER }).with({ session: new FreshReadSession() })
  expect(await pinsAfterWrite(kube.session)).toEqual({ [CLUSTER]: { nodes: '5' } })
})
