import { discoveredGroups } from './api-lists.ts'
import type { ResourceRegistry } from '../../resources/registry.ts'
import type { HealthChecks } from './health.ts'

/** Returns the sorted paths that `/` lists (`pkg/server/routes/index.go`). */
export function rootPaths(registry: ResourceRegistry, healthChecks: HealthChecks): readonly string[] {
  const paths = [
    '/.well-known/openid-configuration',
    '/api',
    '/apis',
    '/apis/',
    '/flagz',
    '/metrics',
    '/metrics/slis',
    '/openapi/v2',
    '/openapi/v3',
    '/openapi/v3/',
    '/openid/v1/jwks',
    '/statusz',
    '/version',
  ]
  for (const group of [...registry.groups(), ...discoveredGroups(registry)]) {
    const base = group.name === '' ? '/api' : `/apis/${group.name}`
    paths.push(base, ...group.versions.map((version) => `${base}/${version}`))
  }
  for (const [endpoint, checks] of Object.entries(healthChecks)) {
    paths.push(`/${endpoint}`, ...checks.map((check) => `/${endpoint}/${check}`))
  }
  return [...new Set(paths)].sort()
}
