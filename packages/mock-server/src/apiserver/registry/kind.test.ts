import type { KubeObject } from '@freshread/core'
import { notSupported, required } from '@freshread/core/apiserver'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { mapAt, stringAt } from '../resources/fields.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'
import { Server } from '../../server/server.ts'
import { ageOf, nameOf } from './tables/cell-parts.ts'
import { immutable } from './validation/common.ts'
import { builtInKinds } from './index.ts'
import type { KindRecord } from './kind.ts'

/** A kind that Kubernetes does not have; its objects have the fields of a ConfigMap. */
const recipe: KindRecord = {
  group: 'kitchen.example.com',
  resource: 'recipes',
  facts: {
    version: 'v1',
    resources: [
      {
        name: 'recipes',
        singularName: 'recipe',
        namespaced: true,
        kind: 'Recipe',
        verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
        shortNames: ['rc'],
      },
    ],
    schema: schemaOfKind('', 'v1', 'ConfigMap'),
    columns: [
      { name: 'Name', type: 'string', format: 'name', priority: 0 },
      { name: 'Course', type: 'string', format: '', priority: 0 },
      { name: 'Age', type: 'string', format: '', priority: 0 },
    ],
  },
  defaults: {
    'api.core.v1.ConfigMap': (object) => {
      object['data'] = { course: 'main', ...mapAt(object, 'data') }
    },
  },
  requiredFields: (object) => (mapAt(object, 'data')['dish'] === undefined ? [required('data.dish', '')] : []),
  validate: (object) => {
    const { course } = mapAt(object, 'data')
    return course === 'main' || course === 'dessert' ? [] : [notSupported('data.course', course, ['dessert', 'main'])]
  },
  validateUpdate: (object, current) =>
    immutable('data.dish', mapAt(object, 'data')['dish'], mapAt(current, 'data')['dish']),
  warnings: (object) =>
    stringAt(object.metadata, 'name').startsWith('grandma') ? ['her recipes leave things out'] : [],
  answersDeleted: true,
  table: { cells: (object, now) => [nameOf(object), object.at('data', 'course').string(), ageOf(object, now)] },
}

let server: Server
beforeEach(() => {
  server = new Server({}, { kinds: [...builtInKinds, recipe] })
})
afterEach(() => server.close())

interface Answer {
  readonly status: number
  readonly body: KubeObject & { readonly message?: string; readonly rows?: readonly { cells: readonly unknown[] }[] }
  readonly warnings: unknown
}

async function ask(method: string, path: string, body?: object, accept = 'application/json'): Promise<Answer> {
  const response = await server.handle({
    method,
    path: `/apis/kitchen.example.com/v1${path}`,
    query: '',
    headers: { accept, 'content-type': 'application/json' },
    body: body === undefined ? undefined : new TextEncoder().encode(JSON.stringify(body)),
    signal: new AbortController().signal,
  })
  const text = new TextDecoder().decode(response.body as Uint8Array)
  return { status: response.status, body: JSON.parse(text) as Answer['body'], warnings: response.headers['warning'] }
}

const recipes = '/namespaces/default/recipes'
const made = (name: string, data: object): object => ({
  apiVersion: 'kitchen.example.com/v1',
  kind: 'Recipe',
  metadata: { name },
  data,
})

describe('a kind defined by a single record', () => {
  it('is served, with its defaults and warnings', async () => {
    const { body: list } = await ask('GET', '')
    expect(list['resources']).toMatchObject([{ name: 'recipes', kind: 'Recipe', shortNames: ['rc'] }])
    const { status, body, warnings } = await ask('POST', recipes, made('grandmas-soup', { dish: 'soup' }))
    expect([status, body['data']]).toEqual([201, { course: 'main', dish: 'soup' }])
    expect(warnings).toEqual(['299 - "her recipes leave things out"'])
    expect((await ask('GET', `${recipes}/grandmas-soup`)).body).toEqual(body)
  })

  it('is validated, including its immutable fields', async () => {
    const { status, body } = await ask('POST', recipes, made('tea', { course: 'drink' }))
    expect(status).toBe(422)
    expect(body.message).toBe(
      'Recipe.kitchen.example.com "tea" is invalid: [data.dish: Required value, ' +
        'data.course: Unsupported value: "drink": supported values: "dessert", "main"]',
    )
    await ask('POST', recipes, made('cake', { dish: 'cake', course: 'dessert' }))
    const changed = await ask('PUT', `${recipes}/cake`, made('cake', { dish: 'pie', course: 'dessert' }))
    expect(changed.body.message).toBe(
      'Recipe.kitchen.example.com "cake" is invalid: data.dish: Invalid value: "pie": field is immutable',
    )
  })

  it('has its own Table, and returns the object that it deletes', async () => {
    await ask('POST', recipes, made('cake', { dish: 'cake', course: 'dessert' }))
    const table = await ask('GET', `${recipes}/cake`, undefined, 'application/json;as=Table;v=v1;g=meta.k8s.io')
    expect(table.body.rows?.[0]?.cells.slice(0, 2)).toEqual(['cake', 'dessert'])
    expect((await ask('DELETE', `${recipes}/cake`)).body.kind).toBe('Recipe')
  })
})
