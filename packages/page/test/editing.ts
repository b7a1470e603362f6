// A dashboard with its editor, and a second client of the same server.
import { KubeClient } from '@freshread/client'
import type { ServedKubeServer } from '@freshread/mock-server/http'
import type { Locator, Page } from 'playwright-core'
import { allowWarning } from '../../../test/setup/warnings.ts'
import { type Dashboard, openDashboard, startServer } from './dashboard.ts'
import { DEMO_CLUSTER } from './demo-workloads.ts'

export interface Editing extends Dashboard {
  readonly server: ServedKubeServer['server']
  /** The second client. */
  readonly kube: KubeClient
  readonly editor: Locator
  /** The result of the editor's last action. */
  readonly outcome: Locator
  readonly select: (resource: string) => Promise<unknown>
  /** Clicks a row, and waits until its YAML can be edited. */
  readonly openObject: (name: string) => Promise<void>
  /** Replaces the editor's text. */
  readonly paste: (text: string) => Promise<void>
}

export const WIDGETS = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
}

export function configMap(name: string, data?: Record<string, string>, metadata: object = {}): object {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...metadata }, data }
}

/** Opens the Objects tab of a server with these objects. */
export async function openObjects(objects: readonly object[], resource: string): Promise<Editing> {
  const editing = await openEditing(await startServer(), objects, 'objects')
  await editing.select(resource)
  return editing
}

/** Opens the Workloads tab of a simulated cluster that runs these workloads. */
export async function openWorkloads(workloads: readonly object[]): Promise<Editing> {
  // Some workloads fail on purpose.
  allowWarning(/is stuck/)
  return openEditing(await startServer({ cluster: DEMO_CLUSTER }), workloads, 'workloads')
}

/** Loads objects into a server, and opens a tab of its dashboard. */
export async function openEditing(
  { url, server }: ServedKubeServer,
  objects: readonly object[],
  hash: string,
): Promise<Editing> {
  await server.load(objects)
  if (hash === 'workloads') await server.cluster.settled()
  const dashboard = await openDashboard(url, { hash })
  const { page, row } = dashboard
  const editor = page.getByRole('textbox', { name: /as YAML$/ })
  return {
    ...dashboard,
    server,
    kube: new KubeClient({ baseURL: url }),
    editor,
    outcome: page.getByRole('article').getByRole('status'),
    select: (resource) => page.getByLabel('Resource').selectOption(resource),
    async openObject(name) {
      await row(name).first().click()
      await page.getByRole('article', { name, exact: true }).and(page.locator('[aria-busy=false]')).waitFor()
    },
    async paste(text) {
      await page.locator('article[aria-busy=false]').waitFor()
      await editor.press('Control+a')
      await page.keyboard.insertText(text)
    },
  }
}

/** Accepts or dismisses the page's questions. Returns the list in which they are recorded. */
export function answerQuestions(page: Page, isAccepted: boolean): readonly string[] {
  const questions: string[] = []
  page.removeAllListeners('dialog')
  page.on('dialog', (dialog) => {
    questions.push(dialog.message() || dialog.type())
    void (isAccepted ? dialog.accept() : dialog.dismiss())
  })
  return questions
}
