import { beforeAll, afterAll, describe, expect, it } from 'vitest'
import { WIDGETS, widgetDefinition } from '../../../../test/support/widgets.ts'
import { createKubeServer } from './kube-server.ts'

const server = createKubeServer()
const pods = '/api/v1/namespaces/default/pods'

beforeAll(async () => {
  const typed = { type: 'integer', format: 'int64', minimum: 0, maximum: 9e18, multipleOf: 3 }
  const float = { type: 'number', format: 'float' }
  const either = { 'x-kubernetes-int-or-string': true }
  const properties = { typed, float, either }
  await server.load(widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true, properties }))
})
afterAll(() => server.close())

interface Answer {
  readonly status: number
  readonly text: string
}

async function send(method: string, path: string, body?: string, type = 'application/json'): Promise<Answer> {
  const headers = { 'content-type': type }
  const response = await server.fetch(path, { method, headers, ...(body !== undefined && { body }) })
  return { status: response.status, text: await response.text() }
}

const widget = (name: string, fields: string): string =>
  `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"${name}"},${fields}}`

describe('integers beyond 2^53', () => {
  const big = '9007199254740993'

  it('stay exact in custom resources, with every write method', async () => {
    const made = await send(
      'POST',
      WIDGETS,
      widget('a', `"n":${big},"max":9223372036854775807,"min":-9223372036854775808`),
    )
    expect(made.text).toContain(`"max":9223372036854775807,`)
    for (const [type, body] of [
      ['application/merge-patch+json', '{"m":9007199254740995}'],
      [
        'application/json-patch+json',
        `[{"op":"test","path":"/n","value":${big}},{"op":"copy","from":"/n","path":"/j"}]`,
      ],
      ['application/apply-patch+yaml', 'apiVersion: example.com/v1\nkind: Widget\nz: 9007199254740997'],
    ] as const) {
      expect(await send('PATCH', `${WIDGETS}/a?fieldManager=m`, body, type)).toMatchObject({ status: 200 })
    }
    const { text } = await send('GET', `${WIDGETS}/a`)
    for (const field of [
      `"n":${big}`,
      '"m":9007199254740995',
      `"j":${big}`,
      '"z":9007199254740997',
      '"min":-9223372036854775808',
    ]) {
      expect(text).toContain(field)
    }
    expect((await send('GET', WIDGETS)).text).toContain(`"n":${big}`)
  })

  it('fail an integer schema if they are written as floats', async () => {
    for (const [n, float] of ['9000000000000000000.0', '9e18', '9007199254740994e0'].entries()) {
      const bad = await send('POST', WIDGETS, widget(`float-${n}`, `"typed":${float}`))
      expect(bad).toMatchObject({ status: 422, text: expect.stringContaining('typed in body must be of type int64') })
    }
    expect((await send('POST', WIDGETS, widget('float', '"typed":9e15,"free":1e18'))).text).toContain(
      '"free":1000000000000000000',
    )
    const patch = 'application/merge-patch+json'
    const same = await send('PATCH', `${WIDGETS}/float`, '{"free":1000000000000000000}', patch)
    expect(same.text).toContain('"generation":1,')
  })

  it('pass an integer schema', async () => {
    const good = await send('POST', WIDGETS, widget('typed', '"typed":9007199254740993'))
    expect(good.text).toContain('"typed":9007199254740993')
    const bad = await send('POST', WIDGETS, widget('bad', '"typed":9007199254740994'))
    expect(bad).toMatchObject({ status: 422, text: expect.stringContaining('should be a multiple of 3') })
  })

  it('do not compare equal to adjacent integers', async () => {
    await send('POST', WIDGETS, widget('b', `"n":${big}`))
    const test = '[{"op":"test","path":"/n","value":9007199254740992}]'
    expect(await send('PATCH', `${WIDGETS}/b`, test, 'application/json-patch+json')).toMatchObject({ status: 422 })
  })

  it('stay exact in built-in kinds', async () => {
    const pod = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},"spec":{"terminationGracePeriodSeconds":${big},"containers":[{"name":"c","image":"i"}]}}`
    expect((await send('POST', pods, pod)).text).toContain(`"terminationGracePeriodSeconds":${big}`)
    const patch = '{"metadata":{"labels":{"a":"b"}}}'
    for (const type of ['merge', 'strategic-merge']) {
      expect(await send('PATCH', `${pods}/p`, patch, `application/${type}-patch+json`)).toMatchObject({ status: 200 })
    }
    expect((await send('GET', `${pods}/p`)).text).toContain(`"terminationGracePeriodSeconds":${big}`)
  })
})

describe('floats', () => {
  it("are returned with Go's float64 rounding if the literal has a decimal point or exceeds int64", async () => {
    const body = widget(
      'huge-ones',
      '"low":-9223372036854775809,"whole":1152921504606846976.0,"exact":1152921504606846976',
    )
    const { text } = await send('POST', WIDGETS, body)
    for (const field of ['"low":-9223372036854776000', '"whole":1152921504606847000', '"exact":1152921504606846976'])
      expect(text).toContain(field)
  })

  it('are rounded before schema validation', async () => {
    const good = '"float":3.4028235e38,"either":1.0000000000000002'
    expect(await send('POST', `${WIDGETS}?dryRun=All`, widget('rounded', good))).toMatchObject({ status: 201 })
    for (const bad of ['"float":3.5e38', '"either":1.00001'])
      expect(await send('POST', `${WIDGETS}?dryRun=All`, widget('rounded', bad))).toMatchObject({ status: 422 })
  })
})

describe('numbers that Go cannot decode', () => {
  it('are refused', async () => {
    expect(await send('POST', WIDGETS, widget('inf', '"n":1e400'))).toMatchObject({ status: 400 })
    const pod = '{"apiVersion":"v1","kind":"Pod","spec":{"terminationGracePeriodSeconds":1e3}}'
    const refused = await send('POST', pods, pod)
    expect(refused.status).toBe(400)
    expect(refused.text).toContain(
      'cannot unmarshal number 1e3 into Go struct field PodSpec.spec.terminationGracePeriodSeconds of type int64',
    )
  })
})

it('treats a number beyond float64 as a string in an apply, because the body is YAML', async () => {
  const body = widget('huge', '"free":1e400')
  const { status, text } = await send('PATCH', `${WIDGETS}/huge?fieldManager=m`, body, 'application/apply-patch+yaml')
  expect([status, text]).toEqual([201, expect.stringContaining('"free":"1e400"')])
})

it('rejects excessive nesting with every write method', async () => {
  const deep = (text: string, levels: number): string => `${'{"a":'.repeat(levels)}${text}${'}'.repeat(levels)}`
  for (const levels of [9_000, 10_001]) {
    const body = widget('deep', `"x":${deep('1', levels)}`)
    const why = levels > 10_000 ? 'exceeded max depth' : 'nested too deeply for this process'
    expect(await send('POST', WIDGETS, body)).toEqual({ status: 400, text: expect.stringContaining(why) })
    expect(await send('PATCH', `${WIDGETS}/deep?fieldManager=m`, body, 'application/apply-patch+yaml')).toHaveProperty(
      'status',
      400,
    )
  }
  expect(await send('POST', WIDGETS, widget('deep', `"x":${deep('1', 500)}`))).toHaveProperty('status', 201)
})
