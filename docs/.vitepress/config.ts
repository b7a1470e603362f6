import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import llmsTxt from 'vitepress-plugin-llms'
import { linkWithinRepository, pageOf } from './links.ts'
import { showLive } from './live.ts'

const root = join(import.meta.dirname, '../..')
/** Where GitHub Pages serves it. */
const base = process.env['DOCS_BASE'] ?? '/freshread/'
/** Markdown files that the site omits. */
const notPages = ['**/CHANGELOG.md', 'AGENTS.md', 'test/compatibility/reports/**', '**/{node_modules,dist}/**', '.*/**']
const isPage = (file: string): boolean =>
  file.endsWith('.md') && !/(^|\/)(CHANGELOG|AGENTS)\.md$|^\./.test(file) && existsSync(join(root, file))

const packages = ['@freshread/client', '@freshread/mock-server', '@freshread/core']
/** The pages of the API, made by `reference.ts`. */
const reference = JSON.parse(readFileSync(join(root, 'docs/reference/navigation.json'), 'utf8')) as {
  title: string
  path: string
}[]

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
      showLive(md, `${base}playground/`)
    },
  },
  vite: {
    plugins: [
      // llms.txt, and each page as markdown beside it.
      llmsTxt({ ignoreFiles: ['docs/reference/**', 'CODE_OF_CONDUCT.md', 'SECURITY.md'] }),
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
    socialLinks: [{ icon: 'github', link: 'https://github.com/freshread/freshread' }],
    outline: [2, 3],
    nav: [
      { text: 'Start', link: '/start' },
      { text: 'Client', link: '/packages/client' },
      { text: 'Testing', link: '/testing' },
      { text: 'Playground', link: '/playground/index.html', target: '_self' },
      { text: 'Reference', link: '/reference/' },
    ],
    sidebar: [
      {
        text: 'Start',
        items: [
          { text: 'Overview', link: '/' },
          { text: 'Getting started', link: '/start' },
          { text: 'Install', link: '/install' },
          { text: 'Recipes', link: '/recipes' },
          { text: 'Examples', link: '/examples' },
        ],
      },
      {
        text: 'Client',
        items: [
          { text: 'Adapters', link: '/client/adapters' },
          { text: 'Consistency', link: '/client/consistency' },
          { text: 'Retries', link: '/client/retries' },
          { text: 'Connecting', link: '/client/connecting' },
          { text: 'KubeClient', link: '/client/kube-client' },
          { text: 'Types', link: '/client/types' },
          { text: 'Pods and waiting', link: '/client/pods' },
          { text: 'Informers', link: '/client/informers' },
          { text: 'Controllers', link: '/client/controllers' },
          { text: 'Live pages', link: '/client/live-pages' },
          { text: 'Observability', link: '/client/observability' },
          { text: 'Support', link: '/client/support' },
        ],
      },
      {
        text: 'Testing',
        items: [
          { text: 'Writing tests', link: '/testing' },
          { text: 'Exploring faults', link: '/explore' },
          { text: 'Testing a web UI', link: '/testing-pages' },
          { text: 'Interception', link: '/interception' },
          { text: 'Test runners and runtimes', link: '/environments' },
          { text: 'Migrating from mocks', link: '/moving-from-mocks' },
        ],
      },
      {
        text: 'Mock server',
        items: [
          { text: 'Options', link: '/packages/mock-server' },
          { text: 'Command line', link: '/command-line' },
          { text: 'Loading objects', link: '/loading' },
          { text: 'Authentication and RBAC', link: '/access' },
          { text: 'Service IPs and node ports', link: '/services' },
        ],
      },
      {
        text: 'Simulated cluster',
        items: [
          { text: 'Overview', link: '/cluster' },
          { text: 'Containers', link: '/containers' },
          { text: 'Controllers', link: '/cluster-controllers' },
          { text: 'Logs, exec and port-forward', link: '/cluster-streams' },
          { text: 'Tested clients', link: '/cluster-suites' },
        ],
      },
      {
        text: 'Background',
        items: [
          { text: 'The watch cache', link: '/watch-cache' },
          { text: 'Conformance', link: '/conformance' },
          { text: 'Comparison and performance', link: '/compare' },
        ],
      },
      {
        text: 'Help',
        items: [
          { text: 'Troubleshooting', link: '/troubleshooting' },
          { text: 'Limits', link: '/limits' },
          { text: 'Compatibility', link: '/compatibility' },
        ],
      },
      {
        text: 'Reference',
        items: packages.map((name) => ({
          text: name,
          link: `/packages/${name.replace('@freshread/', '')}`,
          collapsed: true,
          items: reference
            .filter(({ title }) => title.startsWith(name))
            .map(({ title, path }) => ({ text: title, link: `/reference/${path.replace(/\.md$/, '')}` })),
        })),
      },
      {
        text: 'Development',
        items: [
          { text: 'Contributing', link: '/CONTRIBUTING' },
          { text: 'Recording a real server', link: '/test/conformance/oracle' },
          { text: 'Consistency checks', link: '/test/consistency' },
          { text: 'Benchmarks', link: '/benchmarks' },
          { text: 'Security', link: '/SECURITY' },
        ],
      },
    ],
  },
})
