import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { loadImages } from './images-flag.ts'

function writeModule(source: string) {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-images-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const path = join(directory, 'my images.mjs')
  writeFileSync(path, source)
  return path
}

it("--images loads the module's default export", async () => {
  expect(await loadImages(writeModule('export default { a() {} }'))).toEqual({ a: expect.any(Function) })
})

it.each([
  ['export const a = 1', 'expected a default export'],
  ['export default { a: 1 }', 'Invalid image "a"'],
  ['throw new Error("broken")', 'broken'],
])('--images rejects the module %j, and names the file and the problem', async (source, message) => {
  const path = writeModule(source)
  await expect(loadImages(path)).rejects.toThrow(`--images ${path}: ${message}`)
})
