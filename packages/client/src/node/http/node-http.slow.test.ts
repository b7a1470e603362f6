import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'

it("importing the entry point does not load Node's undici", () => {
  const script = `await import('../../node.ts'); console.log(process.moduleLoadList.join())`
  const args = ['--conditions=@freshread/source', '--input-type=module', '--eval', script]
  const loaded = execFileSync(process.execPath, args, { cwd: import.meta.dirname, encoding: 'utf8' })
  expect(loaded).not.toContain('undici')
})
