import { describe, expect, it } from 'vitest'
import { assertInstallable, buildEntries, rootFields } from './manifests.ts'

const client = { name: '@freshread/client', exports: { '.': { default: './dist/index.mjs' } } }
const server = {
  name: '@freshread/server',
  exports: { './msw': { browser: './dist/web.mjs', default: './dist/msw.mjs' }, './package.json': './package.json' },
  bin: { freshread: './dist/cli/main.mjs' },
  dependencies: { ws: '^8' },
  peerDependencies: { '@freshread/client': 'workspace:^', msw: '*' },
  peerDependenciesMeta: { msw: { optional: true } },
}

describe('buildEntries', () => {
  it('lists the source of each export, browser variant and command', () => {
    expect(buildEntries(server)).toEqual({ msw: './src/msw.ts', web: './src/web.ts', 'cli/main': './src/cli/main.ts' })
  })

  it('names an export that has no default target', () => {
    expect(() => buildEntries({ ...client, exports: { './a': './a.js' } })).toThrow('write exports["./a"] as')
  })
})

describe('rootFields', () => {
  it('exports each package under its unscoped name', () => {
    expect(rootFields([client, server])).toMatchObject({
      bin: { freshread: './dist/server/cli/main.mjs' },
      exports: {
        './client': { require: './dist/client/index.cjs', default: './dist/client/index.mjs' },
        './server/msw': { browser: { default: './dist/server/web.mjs' }, default: './dist/server/msw.mjs' },
      },
    })
  })

  it('has the version of the packages', () => {
    expect(rootFields([client, server].map((manifest) => ({ ...manifest, version: '1.2.3' }))).version).toBe('1.2.3')
  })

  it('drops peers that the root package contains or depends on', () => {
    const { dependencies, peerDependencies } = rootFields([{ ...client, peerDependencies: { ws: '*' } }, server])
    expect([dependencies, peerDependencies]).toEqual([{ ws: '^8' }, { msw: '*' }])
  })

  it('rejects two ranges for one dependency', () => {
    expect(() => rootFields([{ ...client, dependencies: { ws: '^7' } }, server])).toThrow('ws as both ^7 and ^8')
  })
})

describe('assertInstallable', () => {
  it.each([
    [{ dependencies: { '@freshread/core': 'workspace:^' } }, 'move @freshread/core'],
    [{ peerDependencies: { msw: '^3' } }, 'make the peer msw optional'],
    [{ peerDependenciesMeta: {} }, 'make the peer msw optional'],
  ])('rejects %j', (fields, message) => {
    expect(() => assertInstallable({ ...server, ...fields })).toThrow(message)
  })
})
