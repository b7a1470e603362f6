import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import llmsTxt from 'vitepress-plugin-llms'
import { repository } from '../repository.ts'
import { linkWithinRepository } from './links.ts'
import { showLive } from './live.ts'
import { pageOf } from './pages.ts'
import { manualSidebar, referenceSidebar } from './sidebar.ts'
import { stackWideTables } from './tables.ts'

const root = join(import.meta.dirname, '../..')
/** Where GitHub Pages serves it. */
const base = process.env['DOCS_BASE'] ?? '/freshread/'
/** Markdown files that the site omits. */
const notPages = ['**/CHANGELOG.md', 'AGENTS.md', 'test/compatibility/reports/**', '**/{node_modules,dist,.*}/**']
const isPage = (file: string): boolean =>
  file.endsWith('.md') && !/(^|\/)(CHANGELOG|AGENTS)\.md$|^\./.test(file) && existsSync(join(root, file))

export default defineConfig({
  title: 'FreshRead',
  description: 'A Kubernetes client with read-your-writes consistency, and a mock API server to test against',
  base,
  srcDir: root,
  srcExclude: notPages,
  rewrites: pageOf,
  cleanUrls: true,
  outDir: join(root, 'docs/dist'),
  markdown: {
    // Headings are linked to as on GitHub.
    anchor: { slugify: slug },
    config: (md) => {
      linkWithinRepository(md, isPage)
      stackWideTables(md)
      showLive(md, `${base}playground/`)
    },
  },
  transformPageData({ relativePath, frontmatter }) {
    // The sidebar has only the index of these pages, so its next page would be the manual's first.
    if (relativePath.startsWith('design/')) return { frontmatter: { ...frontmatter, prev: false, next: false } }
    if (!relativePath.startsWith('api-reference/')) return
    // The reference has no reading order.
    return { frontmatter: { ...frontmatter, pageClass: 'api-reference', prev: false, next: false } }
  },
  vite: {
    // The dev server's root is the repository, whose other HTML pages import packages that are not installed.
    optimizeDeps: { noDiscovery: true },
    plugins: [
      {
        // VitePress names dependencies to bundle in advance, which do not resolve from that root. They all work unbundled.
        name: 'no-prebundling',
        configEnvironment(_name, { optimizeDeps }) {
          if (optimizeDeps) optimizeDeps.include = []
        },
      },
      // llms.txt, and each page as markdown beside it.
      llmsTxt({ ignoreFiles: ['docs/api-reference/**', 'CODE_OF_CONDUCT.md', 'SECURITY.md'] }),
      {
        // Pages outside this folder do not find it by themselves.
        name: 'vue-for-every-page',
        enforce: 'pre',
        resolveId(id) {
          return this.environment.name === 'ssr' && /^vue($|\/)/.test(id) ? { id, external: true } : undefined
        },
      },
    ],
  },
  themeConfig: {
    search: { provider: 'local' },
    socialLinks: repository ? [{ icon: 'github', link: repository }] : [],
    outline: [2, 3],
    nav: [
      { text: 'Quick start', link: '/quick-start' },
      { text: 'Session', link: '/client/adapters' },
      { text: 'Guides', link: '/guides/service' },
      { text: 'Client', link: '/client/connecting' },
      { text: 'Testing', link: '/testing/setup' },
      { text: 'Playground', link: '/playground/index.html', target: '_self' },
      { text: 'API', link: '/api-reference/', activeMatch: '^/api-reference/' },
    ],
    sidebar: { '/': manualSidebar, '/api-reference/': referenceSidebar },
  },
})
