import { stringify } from 'yaml'
import { type Case, type Cases, type Overrides, REJECTED, type Setup, kubeconfigOf } from './case.ts'

/** Finding, parsing and merging files. */
export function fileCases(setup: Setup): Cases {
  const yaml = (overrides?: Overrides): string => stringify(kubeconfigOf(setup, overrides), { indentSeq: false })
  const works = { authorization: 'Bearer t' }
  const accepts = (config: string | Buffer): Case => ({ files: { config }, expected: works })
  const other = yaml({ user: { tokenFile: 'token' }, context: { namespace: 'other' } })
  const otherFiles = { 'other/config': other, 'other/token': 'other', empty: '' }
  const extensions = [{ name: 'tool', extension: { a: [1, null] } }]
  const insecure = yaml({ cluster: { 'certificate-authority-data': undefined, 'insecure-skip-tls-verify': true } })
  return {
    'the default path': {
      env: { KUBECONFIG: '' },
      expected: { ...works, namespace: 'default', http: '2.0', gzip: true },
    },
    namespace: { context: { namespace: 'team' }, expected: { namespace: 'team' } },
    'a context without a cluster': accepts(
      `${yaml()}- name: typo\n  context: { cluster: "", user: "", namespace: x }\n`,
    ),
    'empty and unnamed entries': accepts(yaml().replaceAll(/^(clusters|users|contexts):/gm, '$&\n- name: empty\n- {}')),
    'an unused user with missing files': accepts(
      yaml().replace('users:', '$&\n- { name: x, user: { tokenFile: a, token-file: b } }'),
    ),
    'null fields': {
      user: { token: 't', exec: null, 'as-groups': null },
      context: { namespace: null },
      expected: works,
    },
    'no kind or apiVersion': { config: { kind: undefined, apiVersion: undefined }, expected: works },
    'preferences, extensions and unknown fields': {
      config: { preferences: { colors: true, extensions }, extensions, unknown: 1 },
      cluster: { extensions },
      user: { token: 't', extensions },
      context: { extensions },
      expected: works,
    },
    'JSON with tabs': accepts(JSON.stringify(kubeconfigOf(setup), null, '\t')),
    'UTF-16 with CRLF': accepts(Buffer.from(`\uFEFF${yaml().replaceAll('\n', '\r\n')}`, 'utf16le')),
    'several documents': accepts(`---\n${yaml()}---\n${other}`),
    'a repeated key': accepts(`current-context: missing\n${yaml()}`),
    'anchors and merge keys': accepts(`base: &base { token: t }\n${yaml().replace('token: t', '<<: *base')}`),
    'an unindented continuation line': {
      files: { config: yaml().replace('token: t', '{\ntoken: t\n}') },
      expected: { error: /invalid YAML at line \d+/ },
      kubectl: works,
    },
    'Windows-1252': {
      files: { config: Buffer.from(yaml({ user: { token: 't', as: 'rené' } }), 'latin1') },
      expected: { error: /config: line \d+ is not valid UTF-8/ },
    },
    'yes as a boolean': accepts(insecure.replace('true', 'yes')),
    'a string as a boolean': { files: { config: insecure.replace('true', '"false"') }, expected: REJECTED },
    'the first file wins': {
      files: otherFiles,
      env: { KUBECONFIG: 'missing::.kube/empty:.kube/other/config:.kube/config' },
      expected: { authorization: 'Bearer other', namespace: 'other' },
    },
    'a user from a later file': {
      config: { users: null },
      files: otherFiles,
      env: { KUBECONFIG: '.kube/config:.kube/other/config' },
      expected: { authorization: 'Bearer other', namespace: 'default' },
    },
    'the kubeconfig option': {
      files: otherFiles,
      options: { kubeconfig: '.kube/other/config' },
      expected: { namespace: 'other' },
    },
    'the context option': { config: { 'current-context': 'gone' }, options: { context: 'main' }, expected: works },
    'a missing file': { options: { kubeconfig: 'missing' }, expected: { error: /cannot load .*missing/ } },
    'a missing context': { config: { 'current-context': 'gone' }, expected: { error: /"gone".*one of: main/ } },
    'a missing cluster': { context: { cluster: 'gone' }, expected: { error: /cluster "gone"/ } },
    'no server': { cluster: { server: '' }, expected: { error: /no "server"/ } },
    'invalid YAML': { files: { config: 'token: secret\n a: [' }, expected: { error: /^(?!.*secret).*line 1/ } },
    'a repeated name': {
      files: { config: `${yaml()}- { name: main, context: { cluster: gone } }\n` },
      expected: { error: /duplicate name "main"/ },
    },
    'a repeated name of an unused context': {
      ...accepts(`${yaml()}- { name: x, context: { cluster: a } }\n- { name: x, context: { cluster: b } }\n`),
      kubectl: REJECTED,
    },
    'a number as a token': { user: { token: 123 }, expected: { authorization: 'Bearer 123' }, kubectl: REJECTED },
  }
}
