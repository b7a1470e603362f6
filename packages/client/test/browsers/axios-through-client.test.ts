// In a page, axios through a client must behave like axios's XHR adapter.
import type { AxiosRequestConfig } from 'axios'
import { expect, it, onTestFinished } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import { listen } from '../support/http-front.ts'
import type { Send } from './axios-page.ts'
import { startSite } from './site.ts'

declare const send: Send

const script = await bundle(new URL('axios-page.ts', import.meta.url))
const url = '/api/v1/namespaces/default/configmaps/a'

async function echo(request: Request): Promise<Response> {
  const { method, headers } = request
  const cors = {
    'access-control-allow-origin': headers.get('origin') ?? '*',
    'access-control-allow-credentials': 'true',
    'access-control-allow-headers': 'x-xsrf-token',
  }
  const status = Number(new URL(request.url).searchParams.get('status') ?? 200)
  const [token, own, type] = ['x-xsrf-token', 'x-own', 'content-type'].map((name) => headers.get(name))
  const seen = { method, token, own, type, hasCookies: headers.has('cookie'), body: await request.text() }
  return Response.json(seen, { status, headers: cors })
}

await describeBrowsers(['chromium'], (tab) => {
  async function compare(config: AxiosRequestConfig): Promise<object> {
    const site = await startSite(script)
    site.respond = echo
    await tab().open(site.url)
    await tab().evaluate(() => {
      for (const cookie of ['NOT-XSRF-TOKEN=other', 'XSRF-TOKEN=a%3Db=', 'broken=%']) document.cookie = cookie
    })
    const plain = await tab().evaluate((each) => send(false, each), { url, ...config })
    expect(await tab().evaluate((each) => send(true, each), { url, ...config })).toEqual(plain)
    return plain
  }

  it.each<[AxiosRequestConfig, object]>([
    [{}, { token: 'a=b=' }],
    [{ withXSRFToken: false }, { token: null }],
    [
      { xsrfCookieName: 'broken', xsrfHeaderName: 'X-Own' },
      { token: null, own: '%' },
    ],
    [{ xsrfCookieName: 'missing' }, { token: null }],
  ])("sends its origin the cookie's token with %o", async (config, content) => {
    expect(await compare(config)).toMatchObject({ content })
  })

  it.each<[AxiosRequestConfig, object]>([
    [{}, { token: null, hasCookies: false }],
    [{ withCredentials: true }, { token: null, hasCookies: true }],
    [{ withXSRFToken: true }, { token: 'a=b=' }],
    [{ withXSRFToken: 'yes' as never }, { token: null }],
  ])('sends another origin only what %o allows', async (config, content) => {
    const other = await listen(echo)
    onTestFinished(() => other.close())
    expect(await compare({ ...config, baseURL: other.url })).toMatchObject({ content })
  })

  it.each<[AxiosRequestConfig, object]>([
    [{ responseType: 'text' }, { dataClass: 'String' }],
    [{ responseType: 'blob' }, { dataClass: 'Blob' }],
    [{ responseType: 'arraybuffer' }, { dataClass: 'ArrayBuffer' }],
    [{ method: 'put', data: { a: 'é' } }, { content: { body: '{"a":"é"}' } }],
    [{ method: 'put' }, { content: { type: null } }],
    [{ data: {} }, { content: { body: '' } }],
    [{ params: { status: 404 } }, { code: 'ERR_BAD_REQUEST' }],
  ])('has the same result for %o', async (config, expected) => {
    expect(await compare(config)).toMatchObject(expected)
  })

  it('reports a refused connection as a network error', async () => {
    const stopped = await listen(echo)
    await stopped.close()
    expect(await compare({ baseURL: stopped.url })).toMatchObject({ code: 'ERR_NETWORK' })
  })
})
