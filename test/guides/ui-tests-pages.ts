// The pages that the recipes of docs/testing/ui-tests.md declare. Each is unmounted when its test ends.
import { onTestFinished } from 'vitest'
import { Informer, KubeClient, KubeError, followLogs } from '../../packages/client/src/index.ts'

/** Runs a page's code until the test ends. An error before then fails the test. */
function mount(root: HTMLElement, run: (kube: KubeClient, signal: AbortSignal) => Promise<void>): void {
  const kube = new KubeClient({ baseURL: 'https://cluster.test', namespace: 'default' })
  const unmount = new AbortController()
  const errors: unknown[] = []
  const running = run(kube, unmount.signal).catch((error: unknown) => {
    if (!unmount.signal.aborted) errors.push(error)
  })
  onTestFinished(async () => {
    unmount.abort()
    await running
    root.replaceChildren()
    if (errors.length > 0) throw errors[0]
  })
}

function showSettings(root: HTMLElement): void {
  mount(root, async (kube, signal) => {
    root.innerHTML = '<div role="progressbar"></div>'
    const resourceAttributes = { verb: 'delete', resource: 'configmaps', namespace: 'default' }
    const reviews = kube.resource('authorization.k8s.io/v1', 'selfsubjectaccessreviews')
    const { status } = await reviews.create({ spec: { resourceAttributes } }, { signal })
    const { items } = await kube.resource('v1', 'configmaps', { namespace: 'default' }).list({ signal }).all()
    const button = `<button ${status?.allowed ? '' : 'disabled'}>Delete</button>`
    root.innerHTML = items.map(({ metadata }) => `<p>${metadata?.name} ${button}</p>`).join('')
  })
}

function showPods(root: HTMLElement): void {
  mount(root, async (kube, signal) => {
    const informer = new Informer(kube.resource('v1', 'pods', { namespace: 'default' }), { signal })
    for (const event of ['add', 'update'] as const) {
      informer.on(event, ({ metadata, status }) => {
        const isReady = status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True'
        root.textContent = `${metadata?.name}: ${isReady ? 'Ready' : 'Not ready'}`
      })
    }
    await informer.start().whenSynced()
  })
}

function showForm(root: HTMLElement): void {
  mount(root, async (kube, signal) => {
    root.innerHTML = '<input><button>Save</button>'
    await new Promise((resolve) => {
      root.querySelector('button')!.addEventListener('click', resolve)
      signal.addEventListener('abort', resolve)
    })
    const metadata = { name: root.querySelector('input')!.value }
    try {
      await kube.resource('v1', 'configmaps', { namespace: 'default' }).create({ metadata }, { signal })
    } catch (error) {
      if (!(error instanceof KubeError) || error.reason !== 'AlreadyExists') throw error
      root.append(`Choose another name: ${error.status?.message}`)
    }
  })
}

function showLog(root: HTMLElement, pod: string): void {
  mount(root, async (kube, signal) => {
    const pods = kube.resource('v1', 'pods', { namespace: 'default' })
    for await (const { line } of followLogs(pods, pod, { signal })) root.append(`${line}\n`)
  })
}

/** The pages, by the names that the recipes declare. */
export const PAGES: Readonly<Record<string, unknown>> = { showSettings, showPods, showForm, showLog }
