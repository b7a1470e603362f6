import { readFileSync } from 'node:fs'
import { MetricsRegistry, systemClock } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import { TokenSigner } from '../../authentication/signed-tokens.ts'
import { WarningRecorder } from '../../wire/headers.ts'
import type { KubeResponse } from '../../wire/message.ts'
import { parseQuery } from '../../wire/query.ts'
import type { ResponseContext } from '../../wire/response-context.ts'
import { respondError } from '../../wire/status.ts'
import { builtInGroups, builtInResources } from '../../registry/catalogue.ts'
import type { ResourceRegistry } from '../../resources/registry.ts'
import { HEALTH_CHECKS } from './health.ts'
import { OpenApi } from './openapi.ts'
import { respondDiscovery, type DiscoverySources } from './respond-discovery.ts'
import { versionInfo } from './version.ts'

interface Recording {
  readonly steps: readonly {
    readonly id: string
    readonly path: string
    readonly headers?: Readonly<Record<string, string>>
  }[]
  readonly expect: readonly {
    readonly id: string
    readonly status: number
    readonly headers: Readonly<Record<string, string>>
    readonly body: Readonly<Record<string, unknown>>
  }[]
}

const resources = builtInResources()
const registry: ResourceRegistry = {
  groups: () => builtInGroups.map((group) => ({ ...group, builtIn: true })),
  resources: (group, version) => resources.filter((r) => r.group === group && r.version === version),
  find: (group, version, name) =>
    resources.find((r) => r.group === group && r.version === version && r.resource === name),
  generation: () => 1,
  aggregated: () => undefined,
  isRemote: () => false,
}
const sources: DiscoverySources = {
  signer: new TokenSigner(),
  registry,
  openApi: new OpenApi(registry),
  version: versionInfo('1.38'),
  serverAddress: '127.0.0.1:6443',
  metrics: () => 'up 1\n',
  health: () => undefined,
  healthMetrics: new MetricsRegistry(),
  healthChecks: HEALTH_CHECKS,
}

function ask(path: string, headers: Readonly<Record<string, string>> = {}, method = 'GET'): KubeResponse {
  const [name = '', query = ''] = path.split('?')
  const context: ResponseContext = {
    requestHeaders: headers,
    query: parseQuery(query),
    headers: { 'cache-control': 'no-cache, private' },
    warnings: new WarningRecorder(),
    clock: systemClock,
  }
  try {
    return respondDiscovery(context, method, name, sources) as KubeResponse
  } catch (error) {
    return respondError(context, error)
  }
}

const text = (response: KubeResponse): string => new TextDecoder().decode(response.body as Uint8Array)
const json = (response: KubeResponse): Record<string, unknown> => JSON.parse(text(response)) as Record<string, unknown>

const recording = JSON.parse(
  readFileSync(
    new URL('../../../../../../test/conformance/recordings/discovery/discovery.json', import.meta.url),
    'utf8',
  ),
) as Recording

describe('discovery', () => {
  it.each(recording.steps.filter(({ id }) => !['version', 'root', 'openapi-v3', 'api'].includes(id)))(
    'serves $path as recorded ($id)',
    ({ id, path, headers }) => {
      const want = recording.expect.find((step) => step.id === id)!
      const got = ask(path, headers)
      expect(got.status).toBe(want.status)
      expect(got.headers['content-type']).toBe(want.headers['content-type'])
      expect(got.headers['cache-control']).toBe(want.headers['cache-control'])
      expect(json(got)).toEqual(want.body)
    },
  )

  it('lists the recorded root paths', () => {
    const want = recording.expect.find((step) => step.id === 'root')!.body['paths'] as string[]
    const got = json(ask('/'))['paths'] as string[]
    expect(got).toEqual(want)
  })

  it('returns 304 if the client already has the aggregated document', () => {
    const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
    const etag = ask('/apis', { accept }).headers['etag'] as string
    const again = ask('/apis', { accept, 'if-none-match': etag })
    expect(again.status).toBe(304)
    expect(again.body).toBeUndefined()
  })

  it('returns a JSON 404 under known paths, and a plain-text 404 elsewhere', () => {
    expect(ask('/api/v9').status).toBe(404)
    expect(ask('/api/v9').headers['content-type']).toBe('application/json')
    expect(text(ask('/apis/nope.example.com/v1'))).toBe('404 page not found\n')
    expect(ask('/version/x').headers['content-type']).toBe('application/json')
    expect(text(ask('//api/v1'))).toBe('404 page not found\n')
    expect(text(ask('/healthz/nope'))).toBe('404 page not found\n')
    expect(ask('/api/v1', {}, 'POST').status).toBe(405)
    expect(ask('/apis/apps', {}, 'POST').status).toBe(200)
  })

  it('rejects an unsupported Content-Type or Accept header', () => {
    expect(ask('/api/v1', { 'content-type': 'text/plain' }).status).toBe(415)
    expect(ask('/version', { 'content-type': 'application/yaml' }).status).toBe(415)
    expect(ask('/apis/apps', { 'content-type': 'text/plain' }).status).toBe(200)
    expect(json(ask('/api/v1', { accept: 'text/csv' }))['message']).toMatch(/^406: Not Acceptable\n\nAvailable/)
    expect(json(ask('/apis/apps', { accept: 'text/csv' }))['message']).toMatch(/^only the following media types/)
  })
})

describe('health', () => {
  it('counts the results of health checks', () => {
    for (const path of ['/livez', '/livez?exclude=log', '/livez/ping']) ask(path)
    const metrics = text(ask('/metrics/slis'))
    expect(metrics).toContain('\nkubernetes_healthcheck{name="ping",type="livez"} 1\n')
    expect(metrics).toContain('\nkubernetes_healthchecks_total{name="ping",status="success",type="livez"} 2\n')
    expect(metrics).toContain('\nkubernetes_healthchecks_total{name="log",status="success",type="livez"} 1\n')
  })

  it('lists each check on request, and names failed checks', () => {
    expect(text(ask('/readyz'))).toBe('ok')
    expect(text(ask('/livez/ping'))).toBe('ok')
    expect(text(ask('/readyz?verbose&exclude=ping'))).toMatch(
      /^\[\+\]ping excluded: ok\n\[\+\]log ok\n[^]*readyz check passed\n$/,
    )
    const failing = respondDiscovery(
      { requestHeaders: {}, query: parseQuery(''), headers: {}, warnings: new WarningRecorder(), clock: systemClock },
      'GET',
      '/readyz',
      { ...sources, health: (_endpoint, check) => (check === 'etcd' ? 'no route' : undefined) },
    ) as KubeResponse
    expect(failing.status).toBe(500)
    expect(text(failing)).toContain('[-]etcd failed: reason withheld\n')
  })
})
