import { describe, expect, it } from 'vitest'
import type { Deployment } from './types.ts'
import { formatManifests, parseManifests } from './yaml.ts'

const HEAD = 'apiVersion: example.com/v1\nkind: Widget\nmetadata:\n  name: a\n'
const widget = (spec?: unknown) => ({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, spec })
const json = JSON.stringify(widget())

describe('parseManifests', () => {
  const text = `# A comment\n---\n${HEAD}spec:\n  defaultMode: 0400\n  debug: on\n  script: |\n    é\n    b\n---\n`

  it.each([
    ['a string', text],
    ['UTF-8', new TextEncoder().encode(text)],
    ['a byte order mark and CRLF', `\ufeff${text.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('reads the scalars of Kubernetes from %s', (_, input) => {
    expect(parseManifests(input)).toEqual([widget({ defaultMode: 0o400, debug: true, script: 'é\nb\n' })])
  })

  it('replaces a List with its items', () => {
    expect(parseManifests(`kind: List\nitems: [${json}, ${json}]`)).toEqual([widget(), widget()])
  })

  it('copies an alias, so an edit changes one place', () => {
    const [object] = parseManifests<Deployment>(`${HEAD}  labels: &l {a: b}\nspec: {selector: {matchLabels: *l}}`)
    object!.metadata.labels!['team'] = 'web'
    expect(object!.spec?.selector.matchLabels).toEqual({ a: 'b' })
  })

  it.each([
    [`${HEAD}---\n${HEAD}\tspec: 1`, /^parseManifests: document 2: yaml: line 10: .*instead of tabs/],
    [`${HEAD}spec:\n-\ta: 1`, /line 6: .*instead of tabs/],
    [HEAD.replace(' ', '\xa0'), /line 2: .*no-break space/],
    [`\`\`\`yaml\n${HEAD}`, /line 1\); remove the Markdown fence/],
    ['// A comment\n{\n"kind": "Pod"}', /line 3: .*remove the "\/\/" comment/],
    ['{\n\t"a": "b"\n\t"c": 1\n}', /invalid JSON[^;]*$/],
    [`${HEAD}---\n# A comment\n\nkind: Pod`, /document 2: apiVersion is missing .*line 8\)/],
    [`${HEAD}---\n${HEAD}spec: *nowhere`, /document 2: .*unknown anchor.*line 6\)/],
    [`${HEAD}---\nkind: List\nitems: [{}]`, /document 2, item 1: .*line 6\)/],
    [`${HEAD}--- {kind: Pod}`, /document 2: .*line 5\)/],
    [`${json}\n${json}\n\n{"a"`, /document 3: .*line 4\)/],
    [
      `${HEAD}---\n${HEAD}${HEAD.replace('name: a', 'name: b')}`,
      /line 12 repeats the key "metadata"; separate documents/,
    ],
    ['a: b: c', /document 1: .*line 1\)/],
    [Buffer.from(`\ufeff${HEAD}`, 'utf16le').toString(), /line 1\); .*UTF-16/],
    ['app.yaml', /not its path/],
    [undefined, /as a string or a Uint8Array, got undefined/],
  ])('locates the problem in %j', (input, message) => {
    expect(() => parseManifests(input!)).toThrow(message)
  })
})

describe('formatManifests', () => {
  it.each([
    ['no objects', ''],
    ['several documents', `${HEAD}---\n${HEAD}`],
    ['the order of keys', `${HEAD}spec:\n  b: 1\n  a: 2\n`],
    ['a 64-bit integer', `${HEAD}spec: 9007199254740993\n`],
    ['a script', `${HEAD}spec: |\n  all:\n  \techo 😀\n`],
    ['strings that look like other values', `${HEAD}spec:\n  "on": "no"\n  "<<": "0400"\n  hex: "0X1F"\n`],
  ])('reproduces %s', (_, text) => {
    expect(formatManifests(parseManifests(text))).toBe(text)
  })

  it('prints the values that the server would receive', () => {
    const text = formatManifests([widget({ at: new Date(0), none: undefined, half: '\ud83d' })])
    expect(parseManifests(text)).toStrictEqual([widget({ at: '1970-01-01T00:00:00.000Z', half: '\ufffd' })])
  })

  it.each([
    ['networking.k8s.io/v1', 'NetworkPolicy', { ingress: [{ _from: [] }] }, '- from: []'],
    ['v1', 'LimitRange', { limits: [{ _default: {} }] }, '- default: {}'],
  ])("restores the API's field names in client-node's %s %s", (apiVersion, kind, spec, line) => {
    expect(formatManifests([{ apiVersion, kind, spec }])).toContain(line)
  })

  it.each([
    [widget(), 'expected an array such as [object]'],
    [[widget(), null], 'objects[1] must be an object, got null'],
    [[{ metadata: { name: 'a' } }], 'objects[0] lacks apiVersion or kind'],
    [[widget({ replicas: NaN })], 'objects[0].spec.replicas is not JSON'],
    [[widget(new Map([['a', 1]]))], 'objects[0].spec is not JSON'],
  ])('refuses %j', (objects, message) => {
    expect(() => formatManifests(objects as never)).toThrow(message)
  })
})
