import { describe, expect, it } from 'vitest'
import { createKubeServer } from '../src/index.ts'
import { oracleVersion } from '../../../test/support/real-server/files.ts'

/** `METHOD path`, a body and headers. Every `{ns}` is replaced with the test's own namespace. */
export type Request = readonly [line: string, body?: unknown, headers?: Readonly<Record<string, string>>]

/** A test case for one API rule: setup requests, the request under test and its expected response. */
export interface Rule {
  readonly rule: string
  readonly given?: readonly Request[]
  readonly when: Request
  /** The expected response, matched as a subset. */
  readonly answer: {
    readonly status: number
    readonly message?: string
    readonly warning?: string
    readonly body?: object
  }
}

/**
 * Set `KUBE_API=http://127.0.0.1:18080` to run the rules against a real server. See
 * `test/conformance/oracle/README.md`.
 */
const real = process.env['KUBE_API']
const server = createKubeServer({ emulatedVersion: oracleVersion })
let namespaces = 0

export function describeRules(name: string, rules: readonly Rule[]): void {
  describe(`${name}`, () => {
    it.each(rules.map((rule) => [rule.rule, rule] as const))('%s', async (_, { given = [], when, answer }) => {
      const namespace = `rules-${Date.now()}-${++namespaces}`
      await send(['POST /api/v1/namespaces', { metadata: { name: namespace } }], namespace)
      for (const request of given) {
        const { status, body } = await send(request, namespace)
        if (status >= 400) throw new Error(`${request[0]}: ${JSON.stringify(body)}`)
      }
      const { status, body, warning } = await send(when, namespace)
      const { message } = body as { readonly message?: string }
      expect({ status, message, warning, body }).toMatchObject(filled(answer, namespace))
    })
  })
}

async function send([line, body, headers]: Request, namespace: string): Promise<Omit<Rule['answer'], 'message'>> {
  const [method = '', path = ''] = filled(line, namespace).split(' ')
  const init = {
    method,
    headers: { 'content-type': 'application/json', 'user-agent': 'rules', ...headers },
    ...(body !== undefined && { body: JSON.stringify(filled(body, namespace)) }),
  }
  const response = await (real === undefined ? server.fetch(path, init) : fetch(real + path, init))
  const text = await response.text()
  return {
    status: response.status,
    warning: response.headers.get('warning') ?? '',
    body: text.startsWith('{') ? (JSON.parse(text) as object) : { text },
  }
}

function filled<T>(value: T, namespace: string): T {
  if (typeof value === 'string') return value.replaceAll('{ns}', namespace) as T
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((item: unknown) => filled(item, namespace)) as T
  // Matchers of vitest stay what they are.
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [filled(key, namespace), filled(item as unknown, namespace)]),
  ) as T
}
