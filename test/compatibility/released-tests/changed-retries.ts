// Adjusts the released tests that expect old retry behaviour: a duplicated write, a lost result, a false warning, or a
// retry with an unchanged query.
import { type ExpectedDifference, since } from './difference.ts'

const REFUSED_STREAM = 'haproxy sends REFUSED_STREAM after its backend has stored a write, which was then stored twice.'
const SHORT_TIMEOUT = 'A correct program got a warning about a short timeoutMs, although its reads succeed.'
const NAMED_VERSION = 'A consistent read is retried at the version that its 429 names, with the same result.'
const AT_VERSION = "'?resourceVersion=7&resourceVersionMatch=NotOlderThan'"

export const changedRetries: readonly ExpectedDifference[] = [
  ...since(
    ['v0.7.0', 'v0.7.0'],
    'src/session/options.ts',
    'new option value',
    "The release's internal axios types are compiled beside today's, whose `fallback` has one more value.",
    ["fallback?: 'unpin' | 'error'", "fallback?: 'unpin' | 'wait' | 'error'"],
  ),
  ...(
    [
      ['51fb0dd', 'cf41204', 'connect'],
      ['v0.1.0', 'v0.3.0', 'connect.vite'],
      ['v0.4.0', 'v0.5.0', 'client-node/connect.vite'],
    ] as const
  ).flatMap(([first, last, file]) =>
    since([first, last], `src/integrations/${file}.test.ts`, 'request cost', 'A 401 replaces the connection.', [
      "toBe('xxx')\n    expect(tls.connections).toHaveLength(1)",
      "toBe('xxx')\n    expect(tls.connections).toHaveLength(2)",
    ]),
  ),
  ...since(['d513c27', 'v0.5.0'], 'src/session/[tracker/]cache-lag.test.ts', 'request cost', NAMED_VERSION, [
    "toEqual(['', '', ''])",
    `toEqual(['', ${AT_VERSION}, ${AT_VERSION}])`,
  ]),
  ...since(['d513c27', 'v0.5.0'], 'src/session/emulated-versions.test.ts', 'request cost', NAMED_VERSION, [
    '[504, 504, 429, 429, 429, 200]',
    '[504, 504, 429, 504, 504, 200]',
  ]),
  ...since(['d513c27', 'v0.5.0'], 'test/behaviours.test.ts', 'request cost', NAMED_VERSION, [
    'path === CONFIG_MAPS)).toHaveLength(2)',
    "path.split('?')[0] === CONFIG_MAPS)).toHaveLength(2)",
  ]),
  ...since('v0.4.0', 'src/adapters/axios.test.ts', 'corrected result', 'axios-retry stored a write twice.', [
    'rejects.toThrow()\n      expect(paths()).toHaveLength(8)',
    'rejects.toThrow()\n      expect(paths()).toHaveLength(5)',
  ]),
  ...since('51fb0dd', 'src/node/http/http-client.test.ts', 'corrected result', REFUSED_STREAM, [
    "send()).rejects.toThrow('keeps refusing')",
    "send({ method: 'GET' })).rejects.toThrow('keeps refusing')",
  ]),
  ...since('v0.4.0', 'test/outages.test.ts', 'corrected result', REFUSED_STREAM, [
    'NGHTTP2_REFUSED_STREAM, false]',
    'NGHTTP2_REFUSED_STREAM, true]',
  ]),
  ...since('d513c27', 'src/api/kube-client.test.ts', 'corrected result', SHORT_TIMEOUT, [
    '2000 })).catch(() => {})\n    expect(warn).toHaveBeenCalledOnce()',
    '2000 })).catch(() => {})\n    expect(warn).not.toHaveBeenCalled()',
  ]),
  ...since('v0.1.0', 'src/api/transport/default-timeout.test.ts', 'corrected result', SHORT_TIMEOUT, [
    "toHaveBeenCalledExactlyOnceWith(expect.stringContaining('a timeout of 1000 ms'))",
    'not.toHaveBeenCalled()',
  ]),
  ...since('v0.2.0', 'src/session/request/pin-timeout.test.ts', 'corrected result', SHORT_TIMEOUT, [
    "toHaveBeenCalledExactlyOnceWith(expect.stringContaining('a timeout of 3000 ms'))",
    'not.toHaveBeenCalled()',
  ]),
  ...since(
    '51fb0dd',
    'src/session/[request/]pinning.test.ts',
    'corrected result',
    'A caller that joined a shared read late failed with it, without its own retries.',
    ["['the policy', {}, 100, 4]", "['the policy', {}, 100, 8]"],
  ),
]
