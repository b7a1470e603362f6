import { delimiter } from 'node:path'
import { inspect } from 'node:util'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { temporaryFile } from '../../../test/support/credential-setup.ts'
import { connect } from '../connect.ts'
import { listContexts } from '../list-contexts.ts'

const VALID = `clusters:
- cluster:
    insecure-skip-tls-verify: true
    server: https://127.0.0.1:1
  name: c
contexts:
- context: {cluster: c, user: u}
  name: x
current-context: x
users:
- name: u
  user:
    token: hunter2
`
const FENCE = '```'
const GENERAL = /; check the indentation and quotes there, and join any wrapped value$/

const SYNTAX_ERRORS = [
  ['a tab', VALID.replace('    token', '\ttoken'), /line 13, column 1; indent with spaces instead of tabs$/],
  ['a tab after a dash', VALID.replace('- name', '-\tname'), /line 11, .*instead of tabs$/],
  ['a no-break space', VALID.replace('server: ', 'server:\xa0'), /line 4, .*; replace the no-break space/],
  ['a distant no-break space', VALID.replace('- ', '-\xa0'), /, or replace the no-break space .* at line 2$/],
  ['a fence', `${FENCE}yaml\n${VALID}${FENCE}\n`, /line 1, column 1; remove the Markdown fence$/],
  ['a closing fence', VALID + FENCE, /line 14, column 1; remove the Markdown fence$/],
  ['a fence after prose', `Try this\n\n${FENCE}\n${VALID}${FENCE}`, /, or remove the Markdown fence at line 3$/],
  ['an open quote', VALID.replace('hunter2', '"hunter2'), GENERAL],
  ['JSON whose tabs are valid', '{\n\t"token": "hunter2"\n\t"kind": "Config"\n}', GENERAL],
] as const

afterEach(() => void vi.unstubAllEnvs())

function expectInvalid(load: () => unknown, message: RegExp): void {
  const watched = vi.fn<() => unknown>(load)
  expect(watched).toThrow(message)
  const error: unknown = watched.mock.results[0]!.value
  expect(error).toMatchObject({ code: 'ERR_KUBECONFIG_INVALID' })
  expect(inspect(error, { depth: null })).not.toContain('hunter2')
}

describe.each<[string, (text: string) => unknown]>([
  ['a file', (text) => connect({ kubeconfig: temporaryFile('config', text) })],
  ['a file with CRLF', (text) => connect({ kubeconfig: temporaryFile('config', text.replaceAll('\n', '\r\n')) })],
  ['text', (config) => connect({ config })],
  [
    'the second file of KUBECONFIG',
    (text) => {
      vi.stubEnv('KUBECONFIG', [temporaryFile('first', 'kind: Config'), temporaryFile('second', text)].join(delimiter))
      return connect()
    },
  ],
])('connect() with %s', (_, load) => {
  it.each(SYNTAX_ERRORS)('explains %s without quoting a value', (_name, text, message) => {
    expectInvalid(() => load(text), message)
  })

  it('explains an entry that is missing because of indentation with no-break spaces', () => {
    const pasted = VALID.replaceAll('  ', '\xa0\xa0')
    expectInvalid(() => load(pasted), /no context "x" .*\. In .*, replace the no-break space/)
  })

  it('explains a no-break space after the name of the current context', () => {
    const pasted = VALID.replace('current-context: x', 'current-context: x\xa0')
    expectInvalid(() => load(pasted), /no context .*\. In .*, replace the no-break space/)
  })

  it('warns if indentation with no-break spaces hides a field, such as the token', () => {
    expectWarning('replace the no-break space')
    expect(() => load(VALID.replace('    token', '\xa0\xa0\xa0\xa0token'))).not.toThrow()
  })

  it('explains a no-break space that hides a nested field', () => {
    const pasted = VALID.replace('    server', '    \xa0server')
    expectInvalid(() => load(pasted), /has no "server".*\. In .*, replace the no-break space/)
  })

  it('warns of a no-break space after the colon of the only field', () => {
    expectWarning('replace the no-break space')
    expect(() => load(VALID.replace('token: ', 'token:\xa0'))).not.toThrow()
  })

  it('does not blame a no-break space in a value for a missing entry', () => {
    const text = VALID.replace('name: x', 'name: y').replace('hunter2', 'hunter2\xa0')
    expectInvalid(() => load(text), /no context "x" .* one of: y$/)
  })
})

it.each(SYNTAX_ERRORS)('listContexts() explains %s', (_, config, message) => {
  expectInvalid(() => listContexts({ config }), message)
})
