import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { V1Pod } from '@kubernetes/client-node'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { widgetDefinition } from '../../../../../test/support/widgets.ts'
import { isLoadError } from './errors.ts'
import type { LoadOptions } from './load.ts'
import type { LoadInput } from './source.ts'
import { createKubeServer, type KubeServer } from '../kube-server.ts'
import { pod as basePod } from '../../../../../test/support/objects.ts'

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`

let kube: KubeServer
beforeEach(() => {
  kube = createKubeServer()
})
afterEach(() => kube.close())

const namesOf = async (input: LoadInput): Promise<(string | undefined)[]> =>
  (await kube.load(input)).map(({ metadata }) => metadata.name)

test('the option namespace throws with its remedy, and nothing is loaded', async () => {
  await expect(kube.load(configMap('a'), { namespace: 'shop' } as LoadOptions)).rejects.toThrow(
    'load: unknown option "namespace"; set metadata.namespace in each object',
  )
  expect((await kube.dump('configmaps')).map(({ metadata }) => metadata.name)).not.toContain('a')
})

describe('files', () => {
  let folder: string
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'freshread-load-'))
  })
  afterEach(() => rm(folder, { recursive: true }))

  const write = async (name: string, text: string | Uint8Array): Promise<URL> => {
    const path = join(folder, name)
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
    return pathToFileURL(path)
  }

  test('a file: URL loads all documents of the file', async () => {
    const file = await write('two words.yaml', `${configMap('a')}---\n${configMap('b')}`)
    expect(await namesOf(file)).toEqual(['a', 'b'])
    expect((await kube.dump('configmaps')).map(({ metadata }) => metadata.name)).toEqual(
      expect.arrayContaining(['a', 'b']),
    )
  })

  test('loads a UTF-16 file as PowerShell writes it, and rejects invalid UTF-8', async () => {
    const data = `${configMap('a')}data: { a: é }\n`
    const utf16 = await write('a.yaml', Buffer.from(`\ufeff${data}`, 'utf16le'))
    expect(await kube.load(utf16)).toMatchObject([{ data: { a: 'é' } }])
    const latin1 = await write('b.yaml', Buffer.from(data, 'latin1'))
    await expect(kube.load(latin1)).rejects.toThrow(/b\.yaml: line \d+ is not valid UTF-8, .*Windows-1252/)
  })

  test('files, text and objects load together, in their order', async () => {
    const file = await write('a.json', JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }))
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' } }
    expect(await namesOf([file, configMap('b'), object, new Blob([configMap('d')])])).toEqual(['a', 'b', 'c', 'd'])
  })

  test('loads @kubernetes/client-node objects, whose timestamps are Dates', async () => {
    const pod: V1Pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'a' },
      spec: { containers: [{ name: 'a', image: 'a' }] },
      status: { startTime: new Date('2026-01-02T03:04:05Z') },
    }
    expect(await kube.load([pod])).toMatchObject([{ status: { startTime: '2026-01-02T03:04:05Z' } }])
  })

  test('a Blob and a File load their text', async () => {
    expect(await namesOf(new Blob([configMap('a')]))).toEqual(['a'])
    expect(await namesOf(new File([configMap('b'), '---\n', configMap('c')], 'objects.yaml'))).toEqual(['b', 'c'])
  })

  test('the error names a missing file, and nothing is loaded', async () => {
    const missing = pathToFileURL(join(folder, 'missing.yaml'))
    await expect(kube.load([configMap('a'), missing])).rejects.toThrow(
      `load: cannot read ${missing.href}: ENOENT: no such file`,
    )
    expect((await kube.dump('configmaps')).map(({ metadata }) => metadata.name)).not.toContain('a')
  })

  test('the error names a file that contains no valid Kubernetes objects', async () => {
    const broken = await write('broken.yaml', 'secret: [1')
    const telling = (error: Error): boolean => error.message.includes('secret')
    await expect(kube.load(broken)).rejects.toThrow(
      `load: ${broken.href}: document 1: yaml: line 1: did not find expected`,
    )
    await expect(kube.load(broken)).rejects.not.toSatisfy(telling)
    await expect(kube.load(new File(['just words'], 'words.txt'))).rejects.toThrow(
      /^load: words\.txt: expected a Kubernetes object, got a string\nNothing was loaded\.$/,
    )
    await expect(kube.load(new Blob(['{secret: {}}']))).rejects.toThrow(
      /^load: a Blob: an object needs apiVersion and kind$/m,
    )
  })

  describe('with several files', () => {
    test.each([
      ['', ['a', 'b', 'c']],
      ['*.yaml', ['a']],
      ['**/*.{yaml,yml}', ['a', 'b', 'c']],
      ['?.yml', ['b']],
      ['s*', ['c']],
      ['{sub,[ab].y*}', ['a', 'b', 'c']],
    ])('loads the directory or glob "%s" in path order', async (pattern, names) => {
      await write('[id]/sub/c.yaml', configMap('c'))
      await write('[id]/b.yml', configMap('b'))
      await write('[id]/README.md', 'text')
      await write('[id]/.github/ci.yaml', 'on: push')
      expect(await namesOf(new URL(`./${pattern}`, await write('[id]/a.yaml', configMap('a'))))).toEqual(names)
    })

    test.each([
      ['link/**/*.yaml', ['a', 'b']],
      ['link/**/sub/*.yaml', ['b']],
      ['link/{sub,../beside}/*.yaml', ['c', 'b']],
    ])('loads "%s" through a symlinked directory', async (pattern, names) => {
      await write('store/chart/a.yaml', configMap('a'))
      await write('store/chart/sub/b.yaml', configMap('b'))
      await write('beside/c.yaml', configMap('c'))
      await symlink(join(folder, 'store/chart'), join(folder, 'link'), 'junction')
      expect(await namesOf(pathToFileURL(join(folder, pattern)))).toEqual(names)
    })
  })

  test.each([
    ['Chart.yaml', 'name: a', 'helm template'],
    ['a.yaml', 'name: {{ .Values.name }}', 'helm template'],
    ['a.yaml', '{{- if .Values.on }}\nkind: Pod\n{{- end }}', 'helm template'],
    ['kustomization.yaml', 'resources: []', 'kubectl kustomize'],
    ['a.yaml', 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization', 'kubectl kustomize'],
    ['a.yaml', 'metadata:\n\tname: a', 'not tabs'],
    ['notes.txt', '', 'found no YAML or JSON files'],
  ])('rejects a directory whose file %s contains %j, and suggests a fix', async (name, text, remedy) => {
    await expect(kube.load(new URL('.', await write(name, text)))).rejects.toThrow(remedy)
  })

  test('only file: URLs are read', async () => {
    await expect(kube.load(new URL('https://example.com/pods.yaml'))).rejects.toThrow(
      'load: only file: URLs can be read, got https://example.com/pods.yaml',
    )
  })

  test('rejects a file: URL outside Node', async () => {
    vi.stubGlobal('process', undefined)
    try {
      await expect(kube.load(new URL('file:///pods.yaml'))).rejects.toThrow(
        'load: file: URLs can only be read in Node, got file:///pods.yaml',
      )
    } finally {
      vi.unstubAllGlobals()
    }
  })
})

test('replaces an existing object and its status, even if updates require a resourceVersion', async () => {
  const version = { subresources: { status: {} } }
  const schema = { 'x-kubernetes-preserve-unknown-fields': true }
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, size: 1 }
  const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'a' }, spec: {} }
  await kube.load([widgetDefinition(schema, version), widget, lease])
  const [, changed, held] = await kube.load([
    widgetDefinition(schema, version),
    { ...widget, size: 2, status: { phase: 'Ready' } },
    { ...lease, spec: { holderIdentity: 'me' } },
  ])
  expect(changed).toMatchObject({ size: 2, status: { phase: 'Ready' } })
  expect(held).toMatchObject({ spec: { holderIdentity: 'me' } })
})

test('loads consecutive JSON documents, and skips empty lists', async () => {
  const json = (name: string): string => JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
  expect(await namesOf(`${json('a')}\n${json('b')}\n\n${json('c')}`)).toEqual(['a', 'b', 'c'])
  expect(await namesOf('{"kind":"List","apiVersion":"v1","items":null}')).toEqual([])
  expect(await namesOf('{"kind":"PodList","apiVersion":"v1","items":null}')).toEqual([])
})

test('explains how to load a file if it receives a path as a string', async () => {
  await expect(kube.load('pods.yaml')).rejects.toThrow(
    'load: expected YAML, objects or files, got pods.yaml; to load a file, pass new URL(path, import.meta.url)',
  )
})

test('rejects input that is not a string, an object or a file', async () => {
  await expect(kube.load(5 as unknown as string)).rejects.toThrow('load: expected YAML, objects or files, got 5')
})

test('reports the progress of a load', async () => {
  const told: string[] = []
  const namespaces = ['a', 'b'].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }))
  await kube.load(namespaces, { onProgress: (stored, all) => told.push(`${stored} of ${all}`) })
  expect(told).toEqual(['1 of 2', '2 of 2'])
})

const fixture = (name: string) => new URL(`../../../test/manifests/${name}.yaml`, import.meta.url)
const containers = [{ name: 'c', image: 'a' }]
const pod = (metadata: object, spec = {}) => ({ ...basePod('a', spec), metadata })
const stored = { uid: 'u', resourceVersion: '9', creationTimestamp: '2026-01-02T03:04:05Z' }
const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a', ...stored }, size: 1 }

describe.each<[string, (text: string) => LoadInput]>([
  ['a string', (text) => text],
  ['UTF-8', (text) => new Blob([text])],
  ['the bytes of UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16 with CRLF', (text) => new Blob([Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')])],
])('the last value of %s', (_, encode) => {
  test.each([
    ['|\n    x', 'x\n'],
    ['>\n    x', 'x\n'],
    ['|+\n    x', 'x\n'],
    ['|+\n    x\n', 'x\n'],
    ['|+\n    x\r', 'x\n'],
    ['|-\n    x', 'x'],
    ['x', 'x'],
  ])('is read as by kubectl, which ends the last line: %j', async (scalar, value) => {
    expect(await kube.load(encode(`${configMap('a')}data:\n  key: ${scalar}`))).toMatchObject([
      { data: { key: value } },
    ])
  })
})

describe('dumps', () => {
  test('dump() waits for the server to start', async () => {
    const fresh = createKubeServer()
    const first = await fresh.dump()
    await fresh.ready()
    expect(first).toEqual(await fresh.dump())
    await fresh.close()
  })

  test('keep uids, owners, generations and timestamps', async () => {
    const [owner, child] = await kube.load(fixture('dump-owners'))
    const uid = '11111111-1111-4111-8111-111111111111'
    expect(owner!.metadata).toMatchObject({ uid, generation: 7, creationTimestamp: '2026-01-02T03:04:05Z' })
    expect(child!.metadata).toMatchObject({ deletionTimestamp: '2026-01-03T00:00:00Z', ownerReferences: [{ uid }] })
  })

  test.each([
    ['dump-job', { status: { active: 1 } }],
    ['dump-service', { spec: { clusterIP: '10.96.12.34' } }],
  ])('%s loads twice, the second time without a write', async (name, expected) => {
    const first = await kube.load(fixture(name), { strict: true })
    expect(first).toMatchObject([expected])
    expect(await kube.load(fixture(name))).toEqual(first)
  })

  test('skip admission and create-only rules, but not validation', async () => {
    const spec = { priorityClassName: 'gone', ephemeralContainers: [{ name: 'debug', image: 'a' }] }
    expect(await kube.load(pod({ name: 'a', ...stored }, spec))).toMatchObject([{ spec, status: { phase: 'Pending' } }])
    await expect(kube.load(pod({ name: 'b' }, spec))).rejects.toThrow('no PriorityClass')
    await expect(kube.load(pod({ name: 'c', uid: 'u' }, { containers: [] }))).rejects.toThrow('spec.containers')
  })

  test('keep a custom resource that predates its schema, with a warning', async () => {
    const onWarning = vi.fn()
    await kube.load([widgetDefinition({ properties: { size: { type: 'integer', minimum: 2 } } }), widget], {
      onWarning,
    })
    expect(await kube.dump('widgets')).toMatchObject([{ size: 1 }])
    expect(onWarning).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('greater than or equal to 2'))
  })

  test('keep a custom resource whose stored version is not served', async () => {
    const crd = widgetDefinition({ properties: { size: { type: 'integer' } } }, { served: false })
    const { versions } = crd['spec'] as { versions: object[] }
    versions.push({ ...versions[0], name: 'v2', served: true, storage: false })
    await kube.load([crd, widget])
    expect(await kube.dump('widgets')).toMatchObject([{ apiVersion: 'example.com/v1', size: 1 }])
  })

  test('keep a terminating CRD and the objects that block it', async () => {
    const blocked = { ...widget, metadata: { name: 'a', finalizers: ['example.com/hold'] } }
    await kube.load([widgetDefinition({ properties: { size: { type: 'integer' } } }), blocked])
    await kube.fetch('/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com', {
      method: 'DELETE',
    })
    const dump = await kube.dump()
    await kube.reset()
    await kube.load(dump)
    expect(await kube.dump('widgets')).toHaveLength(1)
    expect((await kube.dump('customresourcedefinitions'))[0]!.metadata.deletionTimestamp).toBeDefined()
  })

  test('skip kinds that no cluster stores', async () => {
    const onWarning = vi.fn()
    const list = await (await kube.fetch('/api/v1/componentstatuses')).text()
    expect(await kube.load(list, { onWarning })).toEqual([])
    expect(onWarning).toHaveBeenCalledWith(expect.stringContaining('skipped'))
  })
})

describe('manifests', () => {
  test.each([{}, { acceptedNames: { kind: '', plural: '' }, conditions: [], storedVersions: [] }])(
    'a CRD with the status %j is served',
    async (status) => {
      for (let round = 0; round < 2; round++) await kube.load({ ...widgetDefinition(), status })
      expect(await kube.dump('widgets')).toEqual([])
    },
  )

  test('a reloaded Job keeps its uid, and its status unless a new one is given', async () => {
    const spec = { template: { spec: { containers, restartPolicy: 'Never' } } }
    const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'a' }, spec }
    const [first] = await kube.load({ ...job, status: { succeeded: 1 } })
    await kube.load({ ...job, status: { active: 1 } }, { strict: true })
    const [last] = await kube.load(job)
    expect(last!['status']).toEqual({ active: 1 })
    expect(last!.metadata).toMatchObject({ uid: first!.metadata.uid, generation: 1 })
  })

  test('loading an object again replaces even its immutable fields', async () => {
    await kube.load(pod({ name: 'a' }))
    const replaced = await kube.load(pod({ name: 'a' }, { restartPolicy: 'Never' }))
    expect(replaced).toMatchObject([{ metadata: { generation: 2 }, spec: { restartPolicy: 'Never' } }])
  })
})

describe('problems', () => {
  test('a warning names the file, the object and the unknown field', async () => {
    const warnings: string[] = []
    const file = fixture('misspelt-field')
    await kube.load(file, { onWarning: (message) => warnings.push(message) })
    const expected = ['dta', 'metadata.lables'].map(
      (field) => `load ConfigMap default/a in ${file.href}: unknown field "${field}"`,
    )
    expect(warnings.toSorted()).toEqual(expected)
  })

  test("a field's name cannot command GitHub's runner through a warning", async () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    await kube.load(`${configMap('b')}"##[error]forged": 1`)
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('"\\u0023#[error]forged"'))
  })

  test.each([
    [new File([], 'export.yaml'), 'export.yaml is empty'],
    [fixture('misspelt-field'), 'unknown field "dta"'],
    [`${configMap('b')}data: { k: a, k: b }`, 'key "k" already set'],
    ['{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a","name":"b"}}', 'duplicate field "metadata.name"'],
    [{ ...pod({ name: 'a' }), status: { podIP: 'x' } }, 'status.podIPs'],
  ])('strict mode rejects input %#', async (input, message) => {
    const before = await kube.dump()
    await expect(kube.load(input, { strict: true })).rejects.toThrow(message)
    expect(await kube.dump()).toEqual(before)
  })

  test('strict mode accepts a YAML key that overrides a key merged with <<', async () => {
    const text = `${configMap('b')}data:\n  <<: &base { k: base, other: base }\n  k: own`
    expect(await kube.load(text, { strict: true })).toMatchObject([{ data: { k: 'own', other: 'base' } }])
  })

  test('the error names every rejected object and the loaded ones', async () => {
    const error = await kube.load([configMap('BAD'), configMap('good'), widget]).catch((thrown: unknown) => thrown)
    if (!isLoadError(error)) throw error
    expect(error.message.split('\n')).toEqual([
      expect.stringMatching(/^load ConfigMap default\/BAD: .* is invalid/),
      expect.stringMatching(/^load Widget a: .* load its CRD/),
      'Loaded 1 of 3 objects: ConfigMap default/good.',
    ])
    expect([error.failures.length, error.loaded.length]).toEqual([2, 1])
  })

  test('the control route returns warnings as headers and accepts strict', async () => {
    const init = { method: 'POST', body: `${configMap('a')}dta: {}` }
    expect((await kube.fetch('/_freshread/load', init)).headers.get('warning')).toContain('dta')
    expect((await kube.fetch('/_freshread/load?strict=true', init)).status).toBe(400)
  })
})

describe('reads a file as kube.apply does', () => {
  const BOM = '\ufeff'

  test.each([
    ['a string', (text: string) => text],
    ['bytes', (text: string) => new TextEncoder().encode(text)],
  ])('refuses %s with a missing ---, and loads nothing', async (_, as) => {
    await expect(kube.load(as(configMap('a') + configMap('b')))).rejects.toThrow(
      /line 6 repeats the key "metadata"; separate documents with "---"/,
    )
    expect((await kube.dump('configmaps')).map(({ metadata }) => metadata.name)).not.toContain('b')
  })

  test('refuses JSON in which a repeated key loses data, also in an array', async () => {
    const json = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"a":"1"},"data":{"b":"2"}}'
    for (const text of [json, `[${json}]`]) await expect(kube.load(text)).rejects.toThrow('repeats the key "data"')
  })

  test('accepts a JSON array that is not YAML, although it repeats a key', async () => {
    allowWarning('duplicate field')
    const data = '{"a":"\\ud83d\\ude00","a":"x"}'
    expect(
      await namesOf(`[\n\t{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":${data}}]`),
    ).toEqual(['a'])
  })

  test.each([
    `${BOM}${configMap('a')}---\n${BOM}${configMap('b')}`,
    `${BOM}${configMap('a')}---\r\n${BOM}${configMap('b')}`.replaceAll(/(?<!\r)\n/g, '\r\n'),
    `${BOM}---\n${configMap('a')}${BOM}---\n${configMap('b')}`,
    ['a', 'b']
      .map((name) => BOM + JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }))
      .join('\n'),
  ])('accepts joined files with byte order marks (%#)', async (text) => {
    expect(await namesOf(text)).toEqual(['a', 'b'])
  })
})
