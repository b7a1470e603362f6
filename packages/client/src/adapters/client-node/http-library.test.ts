import { HttpMethod, RequestContext, ResponseContext, wrapHttpLibrary } from '@kubernetes/client-node'
import { describe, expect, it } from 'vitest'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { freshReadHttpLibrary } from './http-library.ts'

type Body = ResponseContext['body']

const PODS = 'http://kube.test/api/v1/namespaces/default/pods'
const JSON_TEXT = JSON.stringify({ kind: 'Pod', metadata: { resourceVersion: '7' } })

/** An application's own HTTP library, which records each URL. */
function setUp(contentType: string, createBody: () => Partial<Body>) {
  const urls: string[] = []
  const inner = wrapHttpLibrary({
    async send(request) {
      urls.push(request.getUrl())
      return new ResponseContext(200, { 'content-type': contentType }, createBody() as Body)
    },
  })
  const library = freshReadHttpLibrary(new FreshReadSession(), inner)
  const get = async (url: string): Promise<Body> =>
    (await library.send(new RequestContext(url, HttpMethod.GET)).toPromise()).body
  return { get, urls }
}

const streamingBody = (): Partial<Body> => {
  const response = new Response(JSON_TEXT)
  return { text: () => response.text(), stream: () => response.body }
}

describe.each<[string, (body: Body) => Promise<string>]>([
  ['text()', (body) => body.text()],
  ['binary()', async (body) => String(await body.binary())],
  ['stream()', (body) => new Response(body.stream()).text()],
])('%s', (_, read) => {
  it.each([`${PODS}/a`, PODS])('returns the body of %s', async (url) => {
    const { get } = setUp('application/json', streamingBody)
    expect(await read(await get(url))).toBe(JSON_TEXT)
  })

  it("pins later reads at the list's version", async () => {
    const { get, urls } = setUp('application/json', streamingBody)
    await read(await get(PODS))
    await get(`${PODS}?resourceVersion=0`)
    expect(urls[1]).toContain('resourceVersion=7')
  })
})

it.each([`${PODS}/a`, PODS])('keeps the protobuf of %s intact if the library has no stream()', async (url) => {
  const bytes = Buffer.from([0x6b, 0x38, 0x73, 0, 0xff, 0xfe])
  const { get } = setUp('application/vnd.kubernetes.protobuf', () => ({
    text: async () => String(bytes),
    binary: async () => bytes,
  }))
  expect(await (await get(url)).binary()).toEqual(bytes)
})
