import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import llmsTxt from 'vitepress-plugin-llms'
import { entryPointsByPackage } from '../entry-points.ts'
import { repository } from '../repository.ts'
import { linkWithinRepository } from './links.ts'
import { showLive } from './live.ts'
import { pageOf } from './pages.ts'

const root = join(import.meta.dirname, '../..')
/** Where GitHub Pages serves it. */
const base = process.env['DOCS_BASE'] ?? '/freshread/'
/** Markdown files that the site omits. */
const notPages = ['**/CHANGELOG.md', 'AGENTS.md', 'test/compatibility/reports/**', '**/{node_modules,dist,.*}/**']
const isPage = (file: string): boolean =>
  file.endsWith('.md') && !/(^|\/)(CHANGELOG|AGENTS)\.md$|^\./.test(file) && existsSync(join(root, file))

/** The index of the pages that `reference.ts` writes. */
const reference = JSON.parse(readFileSync(join(root, 'docs/api-reference/navigation.json'), 'utf8')) as {
  title: string
  path: string
}[]
/** Every page contains its sidebar, so this one lists only the entry points. Their pages list the symbols. */
const referenceSidebar = [
  { text: 'API reference', link: '/api-reference/' },
  ...[...entryPointsByPackage].map(([packageName, entries]) => ({
    text: packageName,
    items: entries.map(({ name }) => ({
      text: name.replace('@freshread/', ''),
      link: `/api-reference/${reference.find(({ title }) => title === name)!.path.replace(/index\.md$/, '')}`,
    })),
  })),
]

const manualSidebar = [
  {
    text: 'Start here',
    items: [
      { text: 'Quick start', link: '/quick-start' },
      { text: 'Everyday tasks', link: '/everyday-tasks' },
      { text: 'Concepts', link: '/concepts' },
      { text: 'Important defaults', link: '/important-defaults' },
    ],
  },
  {
    text: 'The session',
    items: [
      { text: 'Adapters', link: '/client/adapters' },
      { text: 'Add a session to existing code', link: '/client/existing-code' },
      { text: 'Session options', link: '/client/session-options' },
      { text: 'Retries', link: '/client/retries' },
      { text: 'Restarts', link: '/client/restarts' },
      { text: 'Closing a session', link: '/client/closing' },
      { text: 'In a browser', link: '/client/browser' },
      { text: 'Consistency', link: '/client/consistency' },
      { text: 'Observability', link: '/client/observability' },
    ],
  },
  {
    text: 'Guides',
    items: [
      { text: 'Install', link: '/guides/install' },
      { text: 'Move from client-node', link: '/guides/from-client-node' },
      { text: 'Build a service', link: '/guides/service' },
      { text: 'Build a live page', link: '/guides/live-page' },
      { text: 'Build a Next.js console', link: '/guides/next' },
      { text: 'Build an operator', link: '/guides/operator' },
      { text: 'Build an operator with webhooks', link: '/guides/cronjob' },
      { text: 'Run a Job', link: '/guides/run-a-job' },
      { text: 'Upgrade an operator', link: '/guides/upgrades' },
      { text: 'Replace client-node mocks', link: '/guides/replace-mocks' },
      { text: 'More examples', link: '/examples' },
    ],
  },
  {
    text: 'Client',
    items: [
      { text: 'Connecting', link: '/client/connecting' },
      { text: 'Gateways and managed clusters', link: '/client/gateways' },
      { text: 'KubeClient', link: '/client/kube-client' },
      { text: "Save a user's edit", link: '/client/editing' },
      { text: 'Deploying', link: '/client/deploying' },
      { text: 'Reads from a view', link: '/client/cache' },
      { text: 'Serving many users', link: '/client/many-users' },
      { text: 'Types', link: '/client/types' },
      { text: 'Pods and waiting', link: '/client/pods' },
      { text: 'Logs', link: '/client/logs' },
      { text: 'Informers', link: '/client/informers' },
      { text: 'Live pages', link: '/client/live-pages' },
      { text: 'A proxy for pages', link: '/client/proxy' },
    ],
  },
  {
    text: 'Operators',
    items: [
      { text: 'Controllers', link: '/client/controllers' },
      { text: 'Custom resources', link: '/client/custom-resources' },
      { text: 'Webhooks', link: '/client/webhooks' },
      { text: 'Running an operator', link: '/client/operators' },
    ],
  },
  {
    text: 'Testing',
    items: [
      { text: 'Test set-up', link: '/testing/setup' },
      { text: 'Writing tests', link: '/testing/writing-tests' },
      { text: 'Webhooks, replicas and HTTP controls', link: '/testing/advanced-setups' },
      { text: 'Loading and dumping objects', link: '/testing/loading' },
      { text: 'Simulated cluster', link: '/testing/cluster' },
      { text: 'Containers', link: '/testing/containers' },
      { text: 'Exploring faults', link: '/testing/explore' },
      { text: 'Testing a web UI', link: '/testing/web-ui' },
      { text: 'Interception', link: '/testing/interception' },
      { text: 'Authentication, authorization and auditing', link: '/testing/access' },
    ],
  },
  {
    text: 'Reference',
    items: [
      { text: 'Command line', link: '/reference/command-line' },
      { text: 'Troubleshooting', link: '/reference/troubleshooting' },
      { text: "A cluster's health", link: '/guides/cluster-health' },
      { text: 'Limits', link: '/reference/limits' },
      { text: 'All session options', link: '/reference/options' },
      { text: 'Retry rules', link: '/reference/retry-rules' },
      { text: 'Adapter rules', link: '/reference/adapter-rules' },
      { text: 'Browser rules', link: '/reference/browser-rules' },
      { text: 'Session rules', link: '/reference/session-rules' },
      { text: 'Interception rules', link: '/reference/interception-rules' },
      { text: 'Other Kubernetes versions', link: '/reference/kubernetes-versions' },
      { text: 'The original defaults', link: '/reference/original-defaults' },
      { text: 'The watch cache', link: '/reference/watch-cache' },
      { text: 'Conformance', link: '/reference/conformance' },
      { text: 'Alternatives and performance', link: '/reference/performance' },
      { text: "The mock server's performance", link: '/reference/mock-performance' },
      { text: 'Compatibility', link: '/reference/compatibility' },
      { text: 'Upgrading', link: '/reference/upgrading' },
      { text: 'Older upgrades', link: '/reference/older-upgrades' },
      { text: 'Server options', link: '/packages/mock-server#options' },
    ],
  },
  {
    text: 'API',
    items: [
      { text: 'API reference', link: '/api-reference/' },
      ...[...entryPointsByPackage.keys()].map((name) => ({
        text: name,
        link: `/packages/${name.replace('@freshread/', '')}`,
      })),
    ],
  },
  {
    text: 'Development',
    items: [
      { text: 'Contributing', link: '/CONTRIBUTING' },
      { text: 'Architecture', link: '/internals/architecture' },
      { text: 'One write and one read', link: '/internals/pinned-read' },
      { text: 'The timing of a pin', link: '/internals/pin-timing' },
      { text: 'The cost of reads from a view', link: '/internals/freshness' },
      { text: 'The states of a pin', link: '/internals/pin-states' },
      { text: 'How reads from a view stay fresh', link: '/internals/view-reads' },
      { text: 'Retries in streams and operations', link: '/internals/stream-retries' },
      { text: 'The HTTP client for Node', link: '/internals/http-client' },
      { text: 'Inside the mock server', link: '/internals/mock-server' },
      { text: 'Tests', link: '/test' },
      { text: 'Recording a real server', link: '/test/conformance/oracle' },
      { text: 'Consistency checks', link: '/test/consistency' },
      { text: 'Benchmarks', link: '/benchmarks' },
      { text: 'Security', link: '/SECURITY' },
    ],
  },
  {
    text: 'Decisions',
    items: [
      { text: 'Our own HTTP client', link: '/decisions/http-client' },
      { text: 'The inspector', link: '/decisions/inspector' },
      { text: 'Private members of MSW', link: '/decisions/msw-internals' },
      { text: 'The default for plain reads', link: '/decisions/plain-reads' },
      { text: 'One function drops a pin', link: '/decisions/pin-state-machine' },
      { text: 'Retrying a consistent read', link: '/decisions/consistent-retry' },
      { text: 'One loop owns a request', link: '/decisions/retry-owners' },
      { text: 'Writes with preconditions', link: '/decisions/write-preconditions' },
      { text: 'No idempotency keys', link: '/decisions/idempotency-keys' },
      { text: 'Leaving a stalled replica', link: '/decisions/stalled-replicas' },
      { text: 'Waiting for late events', link: '/decisions/late-events' },
      { text: 'Turns after a conflict', link: '/decisions/conflict-turns' },
      { text: 'Our own YAML and CEL', link: '/decisions/yaml-and-cel' },
      { text: 'Rejected libraries', link: '/decisions/rejected-libraries' },
      { text: 'Explicit conversions', link: '/decisions/conversions' },
      { text: 'State on globalThis', link: '/decisions/shared-state' },
    ],
  },
]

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
  transformPageData({ relativePath, frontmatter }) {
    if (!relativePath.startsWith('api-reference/')) return
    // The reference has no reading order.
    return { frontmatter: { ...frontmatter, pageClass: 'api-reference', prev: false, next: false } }
  },
  vite: {
    plugins: [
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
