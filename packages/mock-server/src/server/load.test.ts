import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { V1Pod } from '@kubernetes/client-node'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { widgetDefinition } from '../../test/widgets.ts'
import type { LoadInput } from './load-source.ts'
import { createKubeServer, type KubeServer } from './kube-server.ts'

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`

let kube: KubeServer
beforeEach(() => {
  kube = createKubeServer()
})
afterEach(() => kube.close())

const namesOf = async (input: LoadInput): Promise<(string | undefined)[]> =>
  (await kube.load(input)).map(({ metadata }) => metadata.name)

describe('files', () => {
  let folder: string
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'freshread-load-'))
  })
  afterEach(() => rm(folder, { recursive: true }))

  const write = async (name: string, text: string | Uint8Array): Promise<URL> => {
    const path = join(folder, name)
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

  test('a file may be in UTF-16, as PowerShell writes it, and no text is bent', async () => {
    const data = `${configMap('a')}data: { a: é }\n`
    const utf16 = await write('a.yaml', Buffer.from(`\ufeff${data}`, 'utf16le'))
    expect(await kube.load(utf16)).toMatchObject([{ data: { a: 'é' } }])
    const latin1 = await write('b.yaml', Buffer.from(data, 'latin1'))
    await expect(kube.load(latin1)).rejects.toThrow(/b\.yaml: yaml: .*UTF-8/)
  })

  test('files, text and objects load together, in their order', async () => {
    const file = await write('a.json', JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }))
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' } }
    expect(await namesOf([file, configMap('b'), object, new Blob([configMap('d')])])).toEqual(['a', 'b', 'c', 'd'])
  })

  test('objects load as the types of @kubernetes/client-node have them, whose times are Dates', async () => {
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

  test('a file that is missing is named, and nothing is loaded', async () => {
    const missing = pathToFileURL(join(folder, 'missing.yaml'))
    await expect(kube.load([configMap('a'), missing])).rejects.toThrow(
      `load: cannot read ${missing.href}: ENOENT: no such file`,
    )
    expect((await kube.dump('configmaps')).map(({ metadata }) => metadata.name)).not.toContain('a')
  })

  test('a file that holds no objects is named', async () => {
    const broken = await write('broken.yaml', 'secret: [1')
    const telling = (error: Error): boolean => error.message.includes('secret')
    await expect(kube.load(broken)).rejects.toThrow(`load: ${broken.href}: yaml: line 1: did not find expected`)
    await expect(kube.load(broken)).rejects.not.toSatisfy(telling)
    await expect(kube.load(new File(['just words'], 'words.txt'))).rejects.toThrow(
      /^load: words\.txt: it holds no objects$/,
    )
    await expect(kube.load(new Blob(['{secret: {}}']))).rejects.toThrow(
      /^load: a Blob: an object needs apiVersion and kind$/,
    )
  })

  test('only file: URLs are read', async () => {
    await expect(kube.load(new URL('https://example.com/pods.yaml'))).rejects.toThrow(
      'load: of URLs only file: can be read, got https://example.com/pods.yaml',
    )
  })

  test('where there is no Node a file: URL is refused', async () => {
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

test('what exists is replaced, with its status, also where an update has to name a version', async () => {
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

test('several documents of JSON load one after the other, and empty lists give nothing', async () => {
  const json = (name: string): string => JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
  expect(await namesOf(`${json('a')}\n${json('b')}\n\n${json('c')}`)).toEqual(['a', 'b', 'c'])
  expect(await namesOf('{"kind":"List","apiVersion":"v1","items":null}')).toEqual([])
  expect(await namesOf('{"kind":"PodList","apiVersion":"v1","items":null}')).toEqual([])
})

test('a path in place of text says how a file is given', async () => {
  await expect(kube.load('pods.yaml')).rejects.toThrow(
    'load: no object: pods.yaml; a file is given as new URL(path, import.meta.url)',
  )
})

test('what is neither text nor object nor file is refused', async () => {
  await expect(kube.load(5 as unknown as string)).rejects.toThrow('load: expected YAML, objects or files, got 5')
})

test('a load tells how far it is', async () => {
  const told: string[] = []
  const namespaces = ['a', 'b'].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }))
  await kube.load(namespaces, { onProgress: (stored, all) => told.push(`${stored} of ${all}`) })
  expect(told).toEqual(['1 of 2', '2 of 2'])
})
