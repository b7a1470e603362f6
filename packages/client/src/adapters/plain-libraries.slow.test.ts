// The plain library is the specification. Each behaviour runs through it and through each of our routes, and the two
// observations must be equal.
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { AXIOS } from '../../test/support/plain-libraries/axios-behaviours.ts'
import { FETCH, KY } from '../../test/support/plain-libraries/fetch-behaviours.ts'
import { type Observation, ROUTES, observe } from '../../test/support/plain-libraries/scene.ts'

interface Difference {
  /** The manual has this sentence. */
  readonly rule: string
  /** Matches the library and the behaviour. */
  readonly behaviours: RegExp
  readonly routes: RegExp
  /** Returns the observation that we intend. */
  readonly ours: (plain: Observation) => unknown
}

const CLIENTS = /connect|client/

const DIFFERENCES: readonly Difference[] = [
  {
    rule: "A session reads an object's body before it returns the response, so a later abort does not affect that body.",
    behaviours: /^fetch: an object that is read after its signal has aborted/,
    routes: /./,
    ours: () => ({ result: 'Pod' }),
  },
  {
    rule: 'If such a body or a list visibly ends halfway through its JSON, that counts as a broken connection.',
    behaviours: /^axios: a list that ends halfway/,
    routes: /./,
    ours: () => expect.objectContaining({ class: 'AxiosError', code: 'ECONNRESET' }),
  },
  {
    rule: 'A request with credentials or a transport of its own is a `TypeError` that names the replacement.',
    behaviours: /credentials of its own/,
    routes: CLIENTS,
    ours: () =>
      expect.objectContaining({ class: 'TypeError', message: expect.stringContaining('with('), requests: [] }),
  },
  {
    rule: "A write's redirect is returned as the response.",
    behaviours: /a write's redirect/,
    routes: CLIENTS,
    ours: ({ requests }) => expect.objectContaining({ status: 307, requests: [Object(requests)[0]] }),
  },
  {
    rule: 'So is a redirect that leaves `kube.baseURL`, or the `proxy` subresource that it comes from.',
    behaviours: /out of its proxy/,
    routes: CLIENTS,
    ours: ({ requests }) => expect.objectContaining({ status: 302, requests: [Object(requests)[0]] }),
  },
  {
    rule: '`kube.fetch` sends a body without a type as JSON.',
    behaviours: /^fetch: an upload of a string without a type/,
    routes: CLIENTS,
    ours: (plain) => ({ ...plain, requests: [{ ...Object(plain.requests)[0], type: 'application/json' }] }),
  },
  {
    rule: "axios's `timeout` does not end a stream once its headers have arrived.",
    behaviours: /^axios: a timeout in a quiet stream/,
    routes: CLIENTS,
    ours: () => ({ isOpen: true }),
  },
  {
    rule: "When a connection fails, axios's error has the usual code, but its message can differ.",
    behaviours: /^axios: a connection that breaks before the response/,
    routes: CLIENTS,
    ours: (plain) => ({ ...plain, message: expect.stringMatching(/failed: .*; check|other side closed/) }),
  },
  {
    rule: 'With `connect()`, that message names the server and a remedy.',
    behaviours: /^axios: a refused connection/,
    routes: /connect/,
    ours: (plain) => ({ ...plain, message: expect.stringContaining(`${String(plain.message)}; check that`) }),
  },
]

describe.each(Object.entries({ axios: AXIOS, fetch: FETCH, ky: KY }))('%s', (library, behaviours) => {
  describe.each(Object.entries(ROUTES))('through %s', (route, { open, offersHttp2 }) => {
    it.each(Object.entries(behaviours))('%s', async (name, behaviour) => {
      const plain = await observe(behaviour, offersHttp2)
      const ours = await observe(behaviour, offersHttp2, open)
      const intended = DIFFERENCES.find(
        (each) => each.behaviours.test(`${library}: ${name}`) && each.routes.test(route),
      )
      expect(ours).toEqual(intended ? intended.ours(plain) : plain)
      if (intended) expect(ours, 'a listed difference still exists').not.toEqual(plain)
    })
  })
})

it.each(DIFFERENCES.map(({ rule }) => rule))('the manual says: %s', (rule) => {
  const page = readFileSync(new URL('../../../../docs/reference/adapter-rules.md', import.meta.url), 'utf8')
  expect(page.replaceAll(/\s+/g, ' ')).toContain(rule)
})
