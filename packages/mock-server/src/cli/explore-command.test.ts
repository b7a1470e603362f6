import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { exploreCommand, type ExploreFlags } from './explore-command.ts'

const pods = "process.env.FRESHREAD_URL + '/api/v1/namespaces/default/pods'"

/** A script that creates a pod if a cached list is empty. */
const naive = `
  const pods = ${pods}
  const { items } = await (await fetch(pods + '?resourceVersion=0')).json()
  const pod = { metadata: { generateName: 'web-' }, spec: { containers: [{ name: 'c', image: 'i' }] } }
  const headers = { 'content-type': 'application/json' }
  if (items.length === 0) await fetch(pods, { method: 'POST', headers, body: JSON.stringify(pod) })`

const atMostOne = `
  const { items } = await (await fetch(${pods})).json()
  process.exit(items.length > 1 ? 3 : 0)`

const flags: ExploreFlags = { upTo: 2, faults: ['stale'], limit: 10, seed: 1, timeout: 20 }

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'explore-'))
  await writeFile(join(folder, 'naive.mjs'), naive)
  await writeFile(join(folder, 'check.mjs'), atMostOne)
})
afterAll(() => rm(folder, { recursive: true }))

const said = vi.spyOn(console, 'error').mockImplementation(() => undefined)
beforeEach(() => said.mockClear())

describe('freshread explore', { timeout: 60_000 }, () => {
  const node = process.execPath

  test('finds the schedule that breaks a program', async () => {
    const always = `"${node}" "${join(folder, 'check.mjs')}"`
    expect(await exploreCommand([node, join(folder, 'naive.mjs')], { ...flags, always })).toBe(1)
    expect(said.mock.calls[0]![0]).toMatch(
      /exited with code 3\n\nThe `always` check failed under the schedule '2 stale'[^]*: --only 'v1: 2 stale' --seed 1$/,
    )
  })

  test('requires --always or --eventually', async () => {
    await expect(exploreCommand([node], flags)).rejects.toThrow('--always or --eventually')
  })
})
