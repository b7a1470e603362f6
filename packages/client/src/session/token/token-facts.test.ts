import { array, assert, constantFrom, dictionary, property, record, string, tuple } from 'fast-check'
import { expect, it } from 'vitest'
import { digest } from '../../lib/digest.ts'
import { isOlder } from '../../protocol/resource-version.ts'
import { type State, createFact, versionOf } from '../../facts/facts.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import { decodeFacts } from './token-facts.ts'
import { trackerOf } from '../tracker/version-tracker.ts'

const address = { cluster: 'https://kube.test', resource: 'configmaps' }
const factsOf = (session: FreshReadSession) => trackerOf(session).scopes.factsAbout(address)

it('digest() returns the same hashes that existing tokens contain', () => {
  expect(['', 'default', '日本'].map(digest)).toEqual(['', '4Goefhms', 'wHxTAvQY'])
})

it('a token covers every fact of a session within 1 kB, and contains no names or label values', async () => {
  const change = tuple(
    constantFrom('object', 'gone', 'changed'),
    record({
      namespace: constantFrom('secret-a', 'secret-b'),
      name: string({ maxLength: 2 }).map((n) => `secret${n}`),
    }),
    dictionary(string(), constantFrom('secret', '')),
  )
  await assert(
    property(array(change, { maxLength: 150, size: 'max' }), constantFrom(8, 1000), (changes, maxObjects) => {
      const session = new FreshReadSession({ maxObjects })
      const tracker = trackerOf(session)
      const facts = changes.map(([kind, subject, attributes], index) => {
        const state: State = kind === 'object' ? { kind, version: String(index + 1), attributes } : { kind }
        const fact = createFact(subject, state, { isWrite: true })
        tracker.recordCachedRead({ ...address, ...subject }, state)
        tracker.recordFact(address, fact)
        return fact
      })
      const token = session.toToken()
      expect([token.length <= 1024, atob(token.slice(3)).includes('secret'), session.toToken()]).toEqual([
        true,
        false,
        token,
      ])

      const imported = factsOf(new FreshReadSession().fromToken(token))
      const uncovered = facts.filter(
        (fact) =>
          !imported.some(
            (each) =>
              ['', digest(fact.name)].includes(each.name) &&
              ['', digest(fact.namespace)].includes(each.namespace) &&
              (versionOf(fact) ? !!versionOf(each) && !isOlder(versionOf(each), versionOf(fact)) : !versionOf(each)),
          ),
      )
      expect(uncovered).toEqual([])
    }),
    { numRuns: 60 },
  )
})

it.each(['x.id.ns.name.5', 'o.id.ns..5', 'o.id.ns.name.05', 'g.id.ns', 'l.id', 'c.id,'])(
  'reads the malformed facts %j as a change to the whole resource',
  (text) => {
    expect(decodeFacts(text)).toBeUndefined()
    const token = `v2_${btoa(JSON.stringify({ [address.cluster]: { configmaps: `7!_p${text}` } }))}`
    const session = new FreshReadSession().fromToken(token)
    expect(factsOf(session)).toMatchObject([{ name: '', namespace: '', state: { kind: 'changed' } }])
    expect(session.exportPins().servers).toEqual({ [address.cluster]: { configmaps: '7!' } })
  },
)
