import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createKubeServer } from '@freshread/mock-server'
import { Ajv } from 'ajv'
import openapiTS, { astToString, type OpenAPI3 } from 'openapi-typescript'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { widgetDefinition } from '../support/widgets.ts'
import { loadScenarios } from './scenarios.ts'
import { oracleVersion } from '../support/real-server/files.ts'

/*
 * Checks the mock's OpenAPI schemas with generic tools that know nothing about Kubernetes. Set OPENAPI=all to check
 * every recording and API group, which takes half a minute.
 */
const all = process.env['OPENAPI'] === 'all'

const server = createKubeServer({ emulatedVersion: oracleVersion })
beforeAll(() =>
  server.load(
    widgetDefinition(
      {
        required: ['size'],
        properties: {
          size: { type: 'integer', format: 'int32', minimum: 0, description: 'How many.' },
          port: { 'x-kubernetes-int-or-string': true },
          labels: { type: 'object', additionalProperties: { type: 'string', nullable: true } },
          free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
          status: { type: 'object', properties: { size: { type: 'integer' } } },
        },
      },
      { subresources: { status: {} } },
    ),
  ),
)
afterAll(() => server.close())

interface Schema {
  readonly 'x-kubernetes-group-version-kind'?: readonly { group: string; version: string; kind: string }[]
}

async function read<T>(path: string): Promise<T> {
  return (await (await server.fetch(path)).json()) as T
}

const groups = async (): Promise<string[]> =>
  Object.keys((await read<{ paths: Record<string, unknown> }>('/openapi/v3')).paths)

test('every recorded object matches our schemas', async () => {
  const schemas: Record<string, Schema> = {}
  for (const path of await groups()) {
    const { components } = await read<{ components?: { schemas?: Record<string, Schema> } }>(`/openapi/v3/${path}`)
    Object.assign(schemas, components?.schemas)
  }
  const ajv = new Ajv({ strict: false, validateFormats: false, allErrors: true, verbose: true })
  ajv.addSchema({ $id: 'kubernetes', components: { schemas } })
  const names = new Map<string, string>()
  for (const [name, schema] of Object.entries(schemas)) {
    for (const { group, version, kind } of schema['x-kubernetes-group-version-kind'] ?? []) {
      names.set(`${group === '' ? version : `${group}/${version}`} ${kind}`, name)
    }
  }
  let checked = 0
  const wrong: string[] = []
  for (const { group, name: scenario, expect: answers } of loadScenarios()) {
    if (!all && group !== 'kinds') continue
    for (const { id, status, body, events } of answers) {
      if (status !== undefined && status >= 300) continue
      for (const object of objectsIn([body, events])) {
        const name = names.get(`${object.apiVersion} ${object.kind}`)
        if (name === undefined) continue
        checked++
        const validate = ajv.getSchema(`kubernetes#/components/schemas/${name}`)!
        void validate(object)
        // Ignore errors about null, because Go serializes a nil slice as null.
        const errors = (validate.errors ?? [])
          .filter(({ data }) => data !== null)
          // The schema of this group requires fields that an Event from the core group can lack.
          .filter(({ keyword }) => keyword !== 'required' || object.apiVersion !== 'events.k8s.io/v1')
        if (errors.length > 0) wrong.push(`${scenario} ${id}: ${ajv.errorsText(errors)}`)
      }
    }
  }
  expect(wrong).toEqual([])
  expect(checked).toBeGreaterThan(500)
})

interface Typed {
  readonly apiVersion: string
  readonly kind: string
}

/**
 * Finds the nested objects that have an `apiVersion` and a `kind`. It skips bookmarks, whose objects are incomplete.
 */
function objectsIn(value: unknown): Typed[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.flatMap(objectsIn)
  const { apiVersion, kind, type } = value as Partial<Typed> & { readonly type?: string }
  if (type === 'BOOKMARK') return []
  if (typeof apiVersion === 'string' && typeof kind === 'string') return [value as Typed]
  return Object.values(value).flatMap(objectsIn)
}

test('types that openapi-typescript generates from our documents compile', async () => {
  const cache = fileURLToPath(new URL('../../node_modules/.cache', import.meta.url))
  mkdirSync(cache, { recursive: true })
  const folder = mkdtempSync(join(cache, 'openapi-'))
  try {
    for (const path of all ? await groups() : ['apis/example.com/v1', 'apis/policy/v1']) {
      const ast = await openapiTS(await read<OpenAPI3>(`/openapi/v3/${path}`))
      writeFileSync(join(folder, `${path.replaceAll('/', '_')}.ts`), astToString(ast))
    }
    writeFileSync(
      join(folder, 'use.ts'),
      `import type { components } from './apis_example.com_v1.ts'
type Widget = components['schemas']['com.example.v1.Widget']
export const widget: Widget = { size: 1, port: 'http', metadata: { name: 'a' }, free: {}, labels: { a: null } }
// @ts-expect-error it is a number
export const wrong: Widget = { size: 'large' }
`,
    )
    writeFileSync(
      join(folder, 'tsconfig.json'),
      '{"compilerOptions":{"strict":true,"noEmit":true,"types":[],"allowImportingTsExtensions":true,"module":"nodenext"}}',
    )
    const tsc = fileURLToPath(new URL('../../node_modules/typescript/bin/tsc', import.meta.url))
    const { stdout, status } = spawnSync(process.execPath, [tsc, '-p', folder], { encoding: 'utf8' })
    expect(stdout).toBe('')
    expect(status).toBe(0)
  } finally {
    rmSync(folder, { recursive: true })
  }
})
