import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DefaultTheme } from 'vitepress'
import { entryPointsByPackage } from '../entry-points.ts'

/** The index of the pages that `reference.ts` writes. */
const reference = JSON.parse(readFileSync(join(import.meta.dirname, '../api-reference/navigation.json'), 'utf8')) as {
  title: string
  path: string
}[]
/** Every page contains its sidebar, so this one lists only the entry points. Their pages list the symbols. */
export const referenceSidebar: DefaultTheme.SidebarItem[] = [
  { text: 'API reference', link: '/api-reference/' },
  ...[...entryPointsByPackage].map(([packageName, entries]) => ({
    text: packageName,
    items: entries.map(({ name }) => ({
      text: name.replace('@freshread/', ''),
      link: `/api-reference/${reference.find(({ title }) => title === name)!.path.replace(/index\.md$/, '')}`,
    })),
  })),
]

/** A new reader needs the first three groups. A collapsed group opens when one of its pages is shown. */
export const manualSidebar: DefaultTheme.SidebarItem[] = [
  {
    text: 'Start here',
    items: [
      { text: 'Quick start', link: '/quick-start' },
      { text: 'Install', link: '/guides/install' },
      { text: 'Everyday tasks', link: '/everyday-tasks' },
      { text: 'Concepts', link: '/concepts' },
      { text: 'Important defaults', link: '/important-defaults' },
    ],
  },
  {
    text: 'The session',
    items: [
      { text: 'Adapters', link: '/client/adapters' },
      { text: 'Check your code for races', link: '/client/existing-code' },
      { text: 'The session', link: '/client/session' },
      { text: 'Retries and outages', link: '/client/retries' },
      { text: 'Writes that fail', link: '/client/writes' },
      { text: 'Closing a session', link: '/client/closing' },
      { text: 'In a browser', link: '/client/browser' },
      { text: 'Observability', link: '/client/observability' },
    ],
  },
  {
    text: 'Testing',
    items: [
      { text: 'Test set-up', link: '/testing/setup' },
      { text: 'Writing tests', link: '/testing/writing-tests' },
      { text: 'Loading and dumping objects', link: '/testing/loading' },
      { text: 'Simulated cluster', link: '/testing/cluster' },
      { text: 'Containers', link: '/testing/containers' },
      { text: 'Exploring faults', link: '/testing/explore' },
      { text: 'Testing your own UI', link: '/testing/ui-tests' },
      { text: 'The dashboard', link: '/testing/dashboard' },
      { text: 'Interception', link: '/testing/interception' },
      { text: 'Authentication, authorization and auditing', link: '/testing/access' },
    ],
  },
  {
    text: 'Guides',
    collapsed: true,
    items: [
      { text: 'Move from client-node', link: '/guides/from-client-node' },
      { text: 'Build a service', link: '/guides/service' },
      { text: 'Build a live page', link: '/guides/live-page' },
      { text: 'Build a Next.js console', link: '/guides/next' },
      { text: 'Build an operator', link: '/guides/operator' },
      { text: 'Build an operator with webhooks', link: '/guides/cronjob' },
      { text: 'Run a Job', link: '/guides/run-a-job' },
      { text: 'Helm hooks', link: '/guides/helm-hooks' },
      { text: 'Upgrade an operator', link: '/guides/upgrades' },
      { text: 'Replace client-node mocks', link: '/guides/replace-mocks' },
      { text: 'More examples', link: '/examples' },
    ],
  },
  {
    text: 'Client',
    collapsed: true,
    items: [
      { text: 'Connecting', link: '/client/connecting' },
      { text: 'Gateways and managed clusters', link: '/client/gateways' },
      { text: 'KubeClient', link: '/client/kube-client' },
      { text: "Save a user's edit", link: '/client/editing' },
      { text: 'Deploying', link: '/client/deploying' },
      { text: 'Reads from a view', link: '/client/cache' },
      { text: 'Serving many users', link: '/client/many-users' },
      { text: 'Types', link: '/client/types' },
      { text: 'Waits', link: '/client/waits' },
      { text: 'Pods', link: '/client/pods' },
      { text: 'Logs', link: '/client/logs' },
      { text: 'Informers', link: '/client/informers' },
      { text: 'Live pages', link: '/client/live-pages' },
      { text: 'A proxy for pages', link: '/client/proxy' },
    ],
  },
  {
    text: 'Operators',
    collapsed: true,
    items: [
      { text: 'Controllers', link: '/client/controllers' },
      { text: 'Custom resources', link: '/client/custom-resources' },
      { text: 'Webhooks', link: '/client/webhooks' },
      { text: 'Running an operator', link: '/client/operators' },
    ],
  },
  {
    text: 'Reference',
    collapsed: true,
    items: [
      { text: 'Command line', link: '/reference/command-line' },
      { text: 'Troubleshooting', link: '/reference/troubleshooting' },
      { text: "A cluster's health", link: '/guides/cluster-health' },
      { text: 'Limits', link: '/reference/limits' },
      { text: 'Session reference', link: '/reference/session' },
      { text: 'Adapter rules', link: '/reference/adapter-rules' },
      { text: 'Other Kubernetes versions', link: '/reference/kubernetes-versions' },
      { text: 'The watch cache', link: '/reference/watch-cache' },
      { text: 'Conformance', link: '/reference/conformance' },
      { text: 'Alternatives and performance', link: '/reference/performance' },
      { text: "The mock server's performance", link: '/reference/mock-performance' },
      { text: 'Upgrading', link: '/reference/upgrading' },
      { text: 'Server options', link: '/packages/mock-server#options' },
    ],
  },
  {
    text: 'API',
    collapsed: true,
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
    collapsed: true,
    items: [
      { text: 'Contributing', link: '/CONTRIBUTING' },
      { text: 'Internals', link: '/design/internals/architecture' },
      { text: 'Design decisions', link: '/design/decisions' },
      { text: 'Tests', link: '/test' },
      { text: 'Recording a real server', link: '/test/conformance/oracle' },
      { text: 'Consistency checks', link: '/test/consistency' },
      { text: 'Benchmarks', link: '/benchmarks' },
      { text: 'Security', link: '/SECURITY' },
    ],
  },
]
