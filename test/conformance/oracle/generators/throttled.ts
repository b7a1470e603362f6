import type { Sources } from '../sources.ts'

const FLOW_CONTROL = '/apis/flowcontrol.apiserver.k8s.io/v1'
const NAME = 'one-seat'
const UUID = /^[\da-f-]{36}$/
/** The HTTP server or the proxy adds these headers. */
const TRANSPORT_HEADERS = ['connection', 'content-length', 'date', 'keep-alive']
/** This read keeps its seat for three seconds, because the cache never reaches the version. */
const SLOW_READ = '/api/v1/namespaces/default/configmaps?resourceVersion=999999999'
const MAX_BURSTS = 10

const SPECS = {
  prioritylevelconfigurations: {
    type: 'Limited',
    limited: { nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: { type: 'Reject' } },
  },
  flowschemas: {
    priorityLevelConfiguration: { name: NAME },
    rules: [
      {
        subjects: [{ kind: 'User', user: { name: 'bob' } }],
        resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] }],
      },
    ],
  },
}

/** Records the response to a request for which API Priority and Fairness has no seat. */
export async function throttledResponse({ base }: Sources): Promise<object> {
  for (const [resource, spec] of Object.entries(SPECS))
    await send('POST', `${base}${FLOW_CONTROL}/${resource}`, { metadata: { name: NAME }, spec })
  const response = await firstRefusal(base)
  for (const resource of Object.keys(SPECS)) await send('DELETE', `${base}${FLOW_CONTROL}/${resource}/${NAME}`, {})
  const headers = [...response.headers]
    .filter(([name]) => !TRANSPORT_HEADERS.includes(name))
    .map(([name, value]) => [name, value.replace(UUID, 'UUID')])
  return { status: response.status, headers: Object.fromEntries(headers), body: await response.text() }
}

/** Repeats a burst, because a new FlowSchema takes effect only after a moment. */
async function firstRefusal(base: string): Promise<Response> {
  const read = (): Promise<Response> => fetch(base + SLOW_READ, { headers: { authorization: 'Bearer bob' } })
  for (let burst = 0; burst < MAX_BURSTS; burst++) {
    const refusal = (await Promise.all([read(), read()])).find(({ status }) => status === 429)
    if (refusal !== undefined) return refusal
  }
  throw new Error(`The priority level ${NAME} refused no request in ${MAX_BURSTS} bursts`)
}

async function send(method: string, url: string, body: object): Promise<void> {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${await response.text()}`)
}
