import { type Arbitrary, array, assert, boolean, constantFrom, integer, nat, property, record } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { digest } from '../../lib/digest.ts'
import { isOlder } from '../../protocol/resource-version.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import { type Fact, type State, createFact, versionOf } from '../../facts/facts.ts'
import type { Address } from '../../facts/address.ts'
import { trackerOf } from '../tracker/version-tracker.ts'

const MAPS = { cluster: 'https://kube.test', resource: 'configmaps', namespace: 'default' }

const factsOf = (session: FreshReadSession, { cluster, resource }: Address = MAPS): Fact[] =>
  trackerOf(session).scopes.factsAbout({ cluster, resource })
const passOn = (session: FreshReadSession): FreshReadSession => new FreshReadSession().fromToken(session.toToken())
const labels = (count: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`label-${index}`, 'value']))

function write(session: FreshReadSession, address: Address, state: State): void {
  trackerOf(session).recordCachedRead(address, state)
  trackerOf(session).recordFact(address, createFact(address, state, { isWrite: true }))
}

function create(session: FreshReadSession, version: number, address: Partial<Address> = {}, labelCount = 0): void {
  const state: State = { kind: 'object', version: String(version), attributes: labels(labelCount) }
  write(session, { ...MAPS, name: `object-${version}`, ...address }, state)
}

describe('the token of any session', () => {
  const change = record({
    cluster: nat(),
    resource: nat(),
    namespace: nat(30),
    name: nat(200),
    kind: constantFrom('object', 'gone', 'changed'),
    labelCount: constantFrom(0, 0, 2, 8, 100),
    isNewRequest: boolean(),
  })
  const history = record({
    clusters: constantFrom(1, 1, 2, 12),
    resources: constantFrom(1, 3, 8, 15, 60),
    padding: constantFrom('', '', '', 'x'.repeat(200), 'ü'.repeat(60)),
    firstVersion: integer({ min: 1, max: 2 ** 31 - 1 }),
    changes: array(change, { minLength: 1, maxLength: 120, size: 'max' }),
  })
  type History = typeof history extends Arbitrary<infer Value> ? Value : never

  /** Plays the changes, some of them in a new session that starts from the token of the one before. */
  function play({ clusters, resources, padding, firstVersion, changes }: History) {
    let session = new FreshReadSession()
    const writes = changes.map(({ kind, labelCount, isNewRequest, ...numbers }, index) => {
      if (isNewRequest) session = passOn(session)
      const address = {
        cluster: `https://cluster-${numbers.cluster % clusters}.test`,
        resource: `things-${numbers.resource % resources}.example.com${padding}`,
        namespace: `namespace-${numbers.namespace}${padding}`,
        name: `object-${numbers.name}${padding}`,
      }
      const version = kind === 'object' ? String(firstVersion + index) : undefined
      write(
        session,
        address,
        version ? { kind: 'object', version, attributes: labels(labelCount) } : ({ kind } as State),
      )
      return { address, version }
    })
    return { session, writes }
  }

  it('has at most 1,024 header-safe characters', async () => {
    await assert(
      property(history, (given) => void expect(play(given).session.toToken()).toMatch(/^[\w+/=]{1,1024}$/)),
      { numRuns: 40 },
    )
  })

  it('makes reads from views reflect every write', async () => {
    await assert(
      property(history, (given) => {
        const { session, writes } = play(given)
        const recipient = passOn(session)
        const missed = writes.filter(({ address, version }) => {
          const covers = (fact: Fact): boolean =>
            ['', digest(address.name)].includes(fact.name) &&
            ['', digest(address.namespace)].includes(fact.namespace) &&
            (versionOf(fact)
              ? !!version && !isOlder(versionOf(fact), version)
              : !version || fact.state.kind === 'changed')
          return !factsOf(recipient, address).some(covers)
        })
        expect(missed).toEqual([])
      }),
      { numRuns: 40 },
    )
  })

  it('makes live reads reflect every write', async () => {
    await assert(
      property(history, (given) => {
        const { session, writes } = play(given)
        const recipient = trackerOf(passOn(session))
        const missed = writes.filter(({ address, version }) => {
          const required = recipient.requiredFreshness(address)
          if (required.kind === 'at-least') return !version || isOlder(required.version, version)
          return required.kind === 'any'
        })
        expect(missed).toEqual([])
      }),
      { numRuns: 40 },
    )
  })
})

describe('a token that cannot describe every object', () => {
  const objectVersionsOf = (session: FreshReadSession, address?: Address): (string | undefined)[] =>
    factsOf(session, address).flatMap(({ state }) => (state.kind === 'object' ? [state.version] : []))

  it('keeps the newest objects', () => {
    const session = new FreshReadSession()
    for (let version = 101; version <= 200; version++) create(session, version)
    expect(objectVersionsOf(passOn(session))).toEqual(Array.from({ length: 13 }, (_, index) => String(188 + index)))
  })

  it('leaves spare room, so that five more writes do not change the summary of the older objects', () => {
    const session = new FreshReadSession()
    for (let version = 101; version <= 200; version++) create(session, version)
    const next = passOn(session)
    const foldedId = factsOf(next).find(({ state }) => state.kind === 'changed')!.id
    for (let version = 201; version <= 205; version++) create(next, version)
    expect(factsOf(passOn(next)).find(({ state }) => state.kind === 'changed')!.id).toBe(foldedId)
  })

  it('drops the labels of an object that has too many, and keeps the object', () => {
    const session = new FreshReadSession()
    create(session, 1, {}, 2)
    create(session, 2, {}, 200)
    expect(objectVersionsOf(passOn(session))).toEqual(['1', '2'])
  })

  it("does not let a busy resource displace another resource's object", () => {
    const session = new FreshReadSession()
    create(session, 1, { resource: 'secrets' })
    for (let version = 2; version < 100; version++) create(session, version)
    expect(objectVersionsOf(passOn(session), { ...MAPS, resource: 'secrets' })).toEqual(['1'])
  })

  it('keeps the object of the most recently written resource, even after two exports and imports', () => {
    const session = new FreshReadSession()
    for (let version = 1; version <= 24; version++) create(session, version, { resource: `things-${version}` })
    create(session, 25, { resource: 'things-1' })
    const [newest] = factsOf(passOn(passOn(session)), { ...MAPS, resource: 'things-1' })
    expect(newest).toMatchObject({ id: expect.any(String), state: { version: '25' } })
  })

  it('drops the times of writes before it drops any version', () => {
    const table = <Value>(value: Value): Record<string, Record<string, Value>> => ({
      [MAPS.cluster]: Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`things-${index}`, value])),
    })
    const session = new FreshReadSession().importPins({ version: 1, servers: table('7'), writtenAt: table(Date.now()) })
    expect(passOn(session).exportPins()).toEqual({ version: 1, servers: table('7'), writtenAt: {} })
  })
})

it.each([2, 8])('reads every fact of a token of %i kB', (kilobytes) => {
  const facts = Array.from(
    { length: 40 },
    (_, index) => `o.${digest(`id-${index}`)}.4Goefhms.${digest(`${index}`)}.${index + 1}._`,
  )
  const resources = Array.from({ length: kilobytes / 2 }, (_, index) => `things-${index}`)
  const pins = Object.fromEntries(resources.map((resource) => [resource, `40!_p${facts.join()}`]))
  const session = new FreshReadSession().fromToken(`v2_${btoa(JSON.stringify({ [MAPS.cluster]: pins }))}`)
  expect(resources.flatMap((resource) => factsOf(session, { ...MAPS, resource }))).toHaveLength(20 * kilobytes)
})
