import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { deadLinks } from './dead-links.ts'
import { cloneSteps, type InstallSource } from './install-steps.ts'
import { stagePackage } from './stage.ts'

function directoryWith(files: Record<string, string>): string {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-stage-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, file)), { recursive: true })
    writeFileSync(join(directory, file), text)
  }
  return directory
}

/** Stages the client of a small repository. */
function stage(files: Record<string, string> = {}, fields: object = {}, installSource: InstallSource = 'registry') {
  const manifest = { name: '@freshread/client', version: '1.2.3', description: 'A client', files: ['dist'], ...fields }
  const root = directoryWith({
    'README.md': '# FreshRead',
    'docs/guides/install.md': '# Install\n## From git\n### Details\n## Problems',
    'examples/app/main.ts': '',
    'packages/client/README.md': '# Client',
    'packages/client/dist/index.mjs': 'export {}',
    'packages/client/package.json': JSON.stringify(manifest),
    'packages/core/README.md': '# Core',
    ...files,
  })
  stagePackage(root, 'client', installSource)
  const staged = join(root, 'packages/client/.package')
  return { root, staged, read: (file: string) => readFileSync(join(staged, file), 'utf8') }
}

describe('stagePackage', () => {
  it('copies the built files', () => {
    expect(stage().read('dist/index.mjs')).toBe('export {}')
  })

  it('names the remedy if the package is not built', () => {
    expect(() => stage({}, { files: ['lib'] })).toThrow('@freshread/client has no lib: run pnpm build first')
  })

  it.each([
    ['dist/index.d.mts', '../../../docs', '../docs'],
    ['dist/hosts/msw.d.cts', '../../../../docs', '../../docs'],
  ])('points %s to the manual in the package', (file, before, after) => {
    const { read } = stage({ [`packages/client/${file}`]: `/** @see [Install](${before}/guides/install.md) */` })
    expect(read(file)).toBe(`/** @see [Install](${after}/guides/install.md) */`)
  })

  it('points the README to the manual in the package', () => {
    const { read } = stage({ 'packages/client/README.md': '[**git** `URL`](../../docs/guides/install.md#from-git)' })
    expect(read('README.md')).toBe('[**git** `URL`](docs/guides/install.md#from-git)')
  })

  it.each([
    ['its own README', '[a](../packages/client/README.md#client)', '[a](../README.md#client)'],
    ["another package's folder", '[a](../packages/core)', '[a](../packages/core/README.md)'],
    ['a file that it lacks', '[a](../examples/app/main.ts)', 'a (`examples/app/main.ts` in the repository)'],
    ['a folder that it lacks, by its path', '[examples/app](../examples/app)', 'examples/app (in the repository)'],
    [
      'several pages',
      '[a](../examples) [b](../packages/core)',
      'a (`examples` in the repository) [b](../packages/core/README.md)',
    ],
    ['a screenshot', 'a\n\n<picture>\n<source srcset="b.png">\n<img src="b.png">\n</picture>\n\nc', 'a\n\n\n\nc'],
  ])('rewrites a link to %s', (_, source, expected) => {
    expect(stage({ 'docs/a.md': source, 'docs/b.png': '' }).read('docs/a.md')).toBe(expected)
  })

  it.each([
    ['URLs and anchors', '[a](https://example.com/a.md) [b](#b)'],
    ['code', '`[a](../examples)`\n\n```md\n[a](../examples)\n```'],
    ['a dead link, for the package check to report', '[a](missing.md)'],
  ])('keeps %s', (_, source) => {
    expect(stage({ 'docs/a.md': source }).read('docs/a.md')).toBe(source)
  })

  it("links to the release's tag if the manifest names a repository", () => {
    const repository = { url: 'git+https://example.com/acme/freshread.git' }
    const { read } = stage({ 'docs/a.md': '[a](../examples/app#b)' }, { repository })
    expect(read('docs/a.md')).toBe('[a](https://example.com/acme/freshread/blob/v1.2.3/examples/app#b)')
  })

  it('includes the changelog, with links to the manual in the package', () => {
    const { read } = stage({ 'CHANGELOG.md': '[a](docs/guides/install.md)' })
    expect(read('CHANGELOG.md')).toBe('[a](docs/guides/install.md)')
  })

  it.each(['api-reference', 'dist', 'node_modules'])('leaves out docs/%s', (folder) => {
    const { staged } = stage({ [`docs/${folder}/a.md`]: '' })
    expect(existsSync(join(staged, 'docs', folder))).toBe(false)
  })

  it('drops a page that was removed since the last pack', () => {
    const { root, staged } = stage({ 'docs/old.md': '' })
    rmSync(join(root, 'docs/old.md'))
    stagePackage(root, 'client', 'registry')
    expect(existsSync(join(staged, 'docs/old.md'))).toBe(false)
  })

  it('leaves the settings for staging out of the manifest', () => {
    const publishConfig = { directory: '.package', linkDirectory: false, access: 'public' }
    const { read } = stage({}, { publishConfig, scripts: { prepack: 'stage' } })
    expect(JSON.parse(read('package.json'))).toEqual({
      name: '@freshread/client',
      version: '1.2.3',
      description: 'A client',
      files: ['dist', 'docs', 'packages', 'llms.txt', 'CHANGELOG.md', 'SECURITY.md'],
      publishConfig: { access: 'public' },
    })
  })

  it('lists every page in llms.txt, in the section of its folder', () => {
    expect(stage({ 'docs/new.md': '# New' }).read('llms.txt').trimEnd().split('\n\n')).toEqual([
      '# @freshread/client 1.2.3',
      '> A client',
      expect.stringContaining('the installed version'),
      '## Packages',
      '- [Client](README.md)\n- [Core](packages/core/README.md)',
      '## Guides',
      '- [Install](docs/guides/install.md): From git; Problems',
      '## Other pages',
      '- [New](docs/new.md)',
    ])
  })
})

describe('a package with a repository', () => {
  const url = 'https://example.com/acme/tools'
  const fields = { repository: { url: `git+${url}.git` } }

  it('has a homepage and a bug tracker', () => {
    expect(JSON.parse(stage({}, fields).read('package.json'))).toMatchObject({
      homepage: `${url}#readme`,
      bugs: { url: `${url}/issues` },
    })
  })

  it.each([
    ['registry', '../../docs/a.md#b', `${url}/blob/v1.2.3/docs/a.md#b`],
    ['registry', '../core', `${url}/blob/v1.2.3/packages/core/README.md`],
    ['registry', '../../CHANGELOG.md', `${url}/blob/v1.2.3/CHANGELOG.md`],
    ['registry', '../../docs/steps.md', `${url}/blob/HEAD/docs/steps.md`],
    ['tarballs', '../../docs/a.md#b', 'docs/a.md#b'],
  ] as const)("for %s, rewrites the README's link to %s", (source, link, expected) => {
    const files = {
      'docs/a.md': '',
      'docs/steps.md': '<!-- install -->\n<!-- /install -->',
      'CHANGELOG.md': '',
      'packages/client/README.md': `[a](${link})`,
    }
    expect(stage(files, fields, source).read('README.md')).toBe(`[a](${expected})`)
  })

  it('keeps relative links within the manual', () => {
    expect(stage({ 'docs/a.md': '[a](guides/install.md)' }, fields).read('docs/a.md')).toBe('[a](guides/install.md)')
  })
})

describe('install blocks', () => {
  const page =
    '# A\n<!-- install: --save-dev a b@2 -->\n\nBuild it.\n\n<!-- /install -->\nUse it.\n' +
    '<!-- install -->\n## From git\n<!-- /install -->\n## Problems'
  const files = { 'docs/a.md': page, 'packages/client/README.md': page }

  it.each(['README.md', 'docs/a.md'])('are replaced or removed in %s for a registry', (file) => {
    expect(stage(files).read(file)).toBe('# A\n```sh\nnpm install --save-dev a b@2\n```\nUse it.\n## Problems')
  })

  it('are kept for tarballs', () => {
    expect(stage(files, {}, 'tarballs').read('README.md')).toBe(page)
  })

  it('leave no heading in llms.txt for a registry', () => {
    expect(stage(files).read('llms.txt')).toContain('- [A](docs/a.md): Problems\n')
  })

  it.each([
    '<!-- install -->\na',
    'a\n<!-- /install -->',
    '<!-- install -->\na\n<!-- install: b -->\n<!-- /install -->',
    '<!-- install: -->\n<!-- /install -->',
    'a <!-- install -->b<!-- /install -->',
  ])('are rejected if malformed: %j', (markdown) => {
    expect(() => stage({ 'docs/a.md': markdown })).toThrow('docs/a.md has a malformed install block')
  })
})

describe('cloneSteps', () => {
  it.each([
    ['README.md', 'Install it from a\nclone'],
    ['README.md', 'not on npm'],
    ['README.md', 'not published on npm'],
    ['README.md', 'freshread-client.tgz'],
    ['llms.txt', 'tarballs'],
    ['index.d.mts', 'git+file:'],
  ])('reports that %s has %j', (file, text) => {
    expect(cloneSteps(directoryWith({ [file]: text }))).toEqual([`${file}: ${text}`])
  })

  it('accepts other uses of a clone', () => {
    expect(cloneSteps(directoryWith({ 'a.md': 'Install Node. Copy the example from a clone.' }))).toEqual([])
  })
})

describe('deadLinks', () => {
  const page = { 'docs/a b.md': '# The `watch()` call\n## Limits\n## Limits' }

  it.each([
    '[a](docs/a%20b.md#the-watch-call)',
    '[a](docs/a%20b.md#limits-1)',
    '[a](docs)',
    '# Title\n[a](#title)',
    '[a](https://example.com/missing)',
    '`[a](missing.md)`',
  ])('accepts %j', (markdown) => {
    expect(deadLinks(directoryWith({ ...page, 'README.md': markdown }))).toEqual([])
  })

  it.each([
    ['[a](missing.md)', 'missing.md'],
    ['[a](docs/a%20b.md#limits-2)', 'docs/a b.md#limits-2'],
    ['[a](#missing)', '#missing'],
    ['[a](..)', '..'],
    ['[a](/docs)', '/docs'],
    ['![a](missing.png)', 'missing.png'],
    ['[a]: missing.md', 'missing.md'],
    ['<img src="missing.png">', 'missing.png'],
    ['| [a](missing.md) |\n|-|', 'missing.md'],
  ])('reports %j', (markdown, link) => {
    expect(deadLinks(directoryWith({ ...page, 'README.md': markdown }))).toEqual([`README.md:1: ${link}`])
  })

  it('reads llms.txt', () => {
    expect(deadLinks(directoryWith({ 'llms.txt': '# A\n- [a](missing.md)' }))).toEqual(['llms.txt:2: missing.md'])
  })
})
