import { beforeAll, expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import { ENGINES } from '../../../../test/support/browser/engines.ts'

await describeBrowsers(ENGINES, (tab) => {
  let results: Record<string, unknown>

  beforeAll(async () => {
    results = (await tab().run(await bundle(new URL('page.ts', import.meta.url)))) as typeof results
  }, 120_000)

  it.each([
    ['reads the body of a Request in server.fetch', 'requestArgument', 201],
    ['parses and prints manifests', 'yaml', expect.stringContaining('name: "on"\nmode: 256')],
    ['accepts a DELETE without a body', 'deleteWithoutBody', 200],
    ['reads a body in kubeHandlers', 'ownHandlers', 201],
    ['keeps every digit of a 64-bit integer', 'largeInteger', expect.stringContaining('9007199254740993')],
    ['stores a deep object, or refuses it if the stack is too small', 'deepObject', expect.toBeOneOf([201, 400])],
    ['passes the review to a webhook', 'webhookRefusal', expect.stringContaining('must not be empty')],
    ["logs a webhook's error with its stack", 'webhookError', expect.stringMatching(/a bug[^]*faultyWebhook/)],
    ['fails with plain network errors in an outage', 'outage', ['TypeError', 'TypeError', 'TypeError']],
    ['passes stdin to a command', 'execInput', 'input'],
    ['runs a command through server.webSocket', 'execInProcess', 'input'],
    ['proxies a request to a socket of a pod', 'proxyToSocket', 'raw'],
    ["forwards a request's body to a pod", 'forwardedBody', expect.stringMatching(/received ping$/)],
  ])('%s', (_, check, expected) => {
    expect(results[check]).toEqual(expected)
  })
})
