import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { build } from 'tsdown'
import { describe, expect, it, onTestFinished } from 'vitest'
import { describeShipped, type Advisory } from './advisories.ts'
import { inlinedLicenses, readInlinedPackages } from './inlined.ts'
import { createSbom } from './sbom.ts'

function createDirectory(files: Readonly<Record<string, string>>): string {
  const directory = mkdtempSync(join(tmpdir(), 'sbom-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, file)), { recursive: true })
    writeFileSync(join(directory, file), text)
  }
  return directory
}

describe('the inlined packages', () => {
  it('are those that a bundle imports, directly or not', async () => {
    const cwd = createDirectory({
      'index.js': "export * from '@scope/direct'",
      'node_modules/@scope/direct/package.json': '{ "name": "@scope/direct", "version": "1.2.3", "license": "MIT" }',
      'node_modules/@scope/direct/LICENSE': '# The MIT License\n\n## Terms - 2026',
      'node_modules/@scope/direct/index.js': "export * from 'indirect'",
      'node_modules/indirect/package.json': '{ "name": "indirect", "version": "2.0.0-rc.1" }',
      'node_modules/indirect/index.js': 'export const value = 1',
      'node_modules/unused/package.json': '{ "name": "unused", "version": "1.0.0" }',
    })
    await build({ cwd, config: false, entry: 'index.js', dts: false, logLevel: 'silent', plugins: [inlinedLicenses] })
    expect(readInlinedPackages(join(cwd, 'dist'))).toEqual([
      { name: '@scope/direct', version: '1.2.3', license: 'MIT' },
      { name: 'indirect', version: '2.0.0-rc.1' },
    ])
  })

  it('include each version from every bundle once', () => {
    const dist = createDirectory({
      'licenses.md': '## ws - 8.1.0 (MIT)\n',
      'cjs/licenses.md': '## ws - 8.1.0 (MIT)\n',
      'page/licenses.md': '# Licenses\n\n## ws - 7.0.0 ((MIT OR ISC))\n',
    })
    expect(readInlinedPackages(dist)).toEqual([
      { name: 'ws', version: '7.0.0', license: '(MIT OR ISC)' },
      { name: 'ws', version: '8.1.0', license: 'MIT' },
    ])
  })

  it('cause an error if licenses.md has an unknown format', () => {
    const dist = createDirectory({ 'page/licenses.md': '* ws 8.1.0\n' })
    expect(() => readInlinedPackages(dist)).toThrow('lists no package')
  })
})

const sbom = createSbom({ name: '@freshread/client', version: '1.0.0' }, [
  { name: '@scope/inlined', version: '1.2.3', license: 'MIT' },
])

it('an SBOM identifies a component by its package URL', () => {
  expect(sbom.components).toMatchObject([{ purl: 'pkg:npm/%40scope/inlined@1.2.3', licenses: [{ expression: 'MIT' }] }])
})

describe('the audit', () => {
  function audit(name: string, finding: Advisory['findings'][number]): string[] {
    return describeShipped(
      [{ module_name: name, severity: 'high', title: 'Bug', url: 'URL', findings: [finding] }],
      [sbom],
    )
  }

  it('reports a devDependency that is inlined', () => {
    expect(audit('@scope/inlined', { version: '1.2.3', dev: true })).toEqual([
      '@scope/inlined@1.2.3 (inlined in @freshread/client): high: Bug URL',
    ])
  })

  it('reports a production dependency', () => {
    expect(audit('other', { version: '1.0.0', dev: false })).toEqual([
      'other@1.0.0 (a production dependency): high: Bug URL',
    ])
  })

  it.each([
    ['a development tool', 'tool', '1.2.3'],
    ['a version that only tests use', '@scope/inlined', '0.1.0'],
  ])('ignores %s', (_, name, version) => {
    expect(audit(name, { version, dev: true })).toEqual([])
  })
})
