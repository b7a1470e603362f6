import type { Sources } from '../sources.ts'

/** The OpenAPI v3 component schemas of all group versions, by name, without their descriptions. */
export async function schemas(sources: Sources): Promise<Record<string, unknown>> {
  const { paths } = await sources.get<{ paths: Record<string, { serverRelativeURL: string }> }>('/openapi/v3')
  const found: Record<string, unknown> = {}
  for (const [path, { serverRelativeURL }] of Object.entries(paths)) {
    if (!/^(api\/v1|apis\/.+\/.+)$/.test(path)) continue
    const document = await sources.get<{ components?: { schemas?: Record<string, unknown> } }>(serverRelativeURL)
    Object.assign(found, withoutDescriptions(document.components?.schemas ?? {}))
  }
  return found
}

/** Removes `description` strings. A property named `description` stays, because its value is a schema object. */
function withoutDescriptions(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutDescriptions)
  if (value === null || typeof value !== 'object') return value
  const kept = Object.entries(value).filter(([name, item]) => name !== 'description' || typeof item !== 'string')
  return Object.fromEntries(kept.map(([name, item]) => [name, withoutDescriptions(item)]))
}
