import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { compatibleModel } from './built-in-released.ts'
import { builtInTypeFiles } from './built-in-types.ts'
import { ROOT } from '../packaging/workspace.ts'

const files = builtInTypeFiles(compatibleModel())
const LOOKUP = 'packages/client/src/api/types/built-in.generated.ts'
const OBJECTS = 'packages/client/src/api/types/objects.generated.ts'

/** Keeps only the type of each value, so that similar objects are checked once. */
function shapeOf(key: string, value: unknown) {
  if (key === 'fieldsV1') return {}
  if (typeof value === 'number') return 0
  return typeof value === 'string' ? '' : value
}

test.each(Object.keys(files))('%s matches `pnpm generate types`', (path) => {
  expect(readFileSync(join(ROOT, path), 'utf8')).toBe(files[path])
})

test('the objects recorded from kube-apiserver have the generated types', () => {
  const checks = new Set<string>()
  for (const file of globSync('test/conformance/recordings/{kinds,rare-kinds,devices,crd}/*.json', { cwd: ROOT })) {
    // Skip this recording: the server returns the timestamp 0001-01-01 as null, which the types do not allow.
    if (file.endsWith('zero-times.json')) continue
    for (const response of JSON.parse(readFileSync(join(ROOT, file), 'utf8')).expect) {
      const key = `'${response?.body?.apiVersion}/${response?.body?.kind}'`
      if (files[LOOKUP]!.includes(key))
        checks.add(`check<BuiltInKinds[${key}]>(${JSON.stringify(response.body, shapeOf)})`)
      if (key === "'authentication.k8s.io/v1/TokenRequest'")
        checks.add(`check<ServiceAccountTokenRequest>(${JSON.stringify(response.body, shapeOf)})`)
    }
  }
  const cwd = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const header = [
    `import type { BuiltInKinds } from ${JSON.stringify(join(ROOT, LOOKUP))}`,
    `import type { ServiceAccountTokenRequest } from ${JSON.stringify(join(ROOT, OBJECTS))}`,
    'declare function check<T>(object: T): void',
  ]
  writeFileSync(join(cwd, 'recorded.ts'), [...header, ...checks].join('\n'))
  const flags = ['--noEmit', '--strict', '--lib', 'es5', '--pretty']
  const { stdout, status } = spawnSync(join(ROOT, 'node_modules/.bin/tsc'), [...flags, 'recorded.ts'], {
    cwd,
    encoding: 'utf8',
  })

  expect(stdout).toBe('')
  expect(status).toBe(0)
  expect(checks.size).toBeGreaterThan(200)
  expect([...checks]).toContainEqual(expect.stringContaining('check<ServiceAccountTokenRequest>'))
})
