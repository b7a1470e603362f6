// Runs the life cycle of a Helm release against a simulated cluster: pnpm suite helm (needs helm on PATH).
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { promisify } from 'node:util'
import { serve } from '@freshread/mock-server/http'

const WAIT = '--wait --timeout=60s'

const served = await serve({
  preset: 'kind',
  cluster: { images: { 'nginx:missing': { pullError: 'not found' } } },
})
const kube = served.server
const cwd = mkdtempSync(join(tmpdir(), 'freshread-helm-'))
after(() => served.close().finally(() => rmSync(cwd, { recursive: true })))
writeFileSync(join(cwd, 'kubeconfig'), served.kubeconfig, { mode: 0o600 })

async function helm(line: string): Promise<string> {
  // Use a minimal environment, because inherited HELM_* variables could point to another cluster.
  const env = { PATH: process.env['PATH'], HOME: cwd, KUBECONFIG: 'kubeconfig' }
  return (await promisify(execFile)('helm', line.split(' '), { cwd, env })).stdout
}

/** Adds a hook that prints the revision and exits with `.Values.exitCode`. */
function addHook(kind: 'Job' | 'Pod', file: string, events: string): void {
  const command = ['sh', '-c', 'echo revision {{ .Release.Revision }}; exit {{ .Values.exitCode | default 0 }}']
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command }] }
  const metadata = { name: kind.toLowerCase(), annotations: { 'helm.sh/hook': events } }
  const hook =
    kind === 'Job'
      ? { apiVersion: 'batch/v1', kind, metadata, spec: { backoffLimit: 0, template: { spec: pod } } }
      : { apiVersion: 'v1', kind, metadata, spec: pod }
  writeFileSync(join(cwd, 'web/templates', file), JSON.stringify(hook))
}

interface Pod {
  readonly metadata: { readonly name: string }
  readonly spec: { readonly containers: readonly { readonly image: string }[] }
}

async function pods(selector: string): Promise<Pod[]> {
  await kube.cluster.settled()
  const response = await kube.fetch(`/api/v1/namespaces/default/pods?labelSelector=${selector}`)
  return ((await response.json()) as { items: Pod[] }).items
}

async function runningImages(): Promise<string[]> {
  return (await pods('pod-template-hash')).map(({ spec }) => spec.containers[0]!.image)
}

before(async () => {
  await helm('create web')
  addHook('Job', 'migrate.yaml', 'pre-install,pre-upgrade')
  // Replace the chart's default test, which calls the Service with wget and so needs pod networking.
  addHook('Pod', 'tests/test-connection.yaml', 'test')
})

void test('install --wait', async () => {
  await helm(`install app ./web --set replicaCount=2,image.tag=1 ${WAIT}`)
  assert.deepEqual(await runningImages(), ['nginx:1', 'nginx:1'])
})

void test('test --logs', async () => {
  assert.match(await helm('test app --logs'), /Phase: +Succeeded.*revision 1/s)
})

void test('upgrade --wait', async () => {
  await helm(`upgrade app ./web --set image.tag=2 ${WAIT}`)
  assert.deepEqual(await runningImages(), ['nginx:2'])
})

void test('a hook runs, and stops the upgrade if it fails', async () => {
  await assert.rejects(helm(`upgrade app ./web --set exitCode=1 ${WAIT}`), /pre-upgrade hooks failed/)
  const [hook] = await pods('job-name')
  const log = await kube.fetch(`/api/v1/namespaces/default/pods/${hook!.metadata.name}/log`)
  assert.equal(await log.text(), 'revision 3\n')
  assert.deepEqual(await runningImages(), ['nginx:2'])
})

void test('upgrade --wait fails for a missing image', async () => {
  await assert.rejects(helm('upgrade app ./web --set image.tag=missing --no-hooks --wait --timeout=3s'), /deadline/)
  assert.deepEqual((await runningImages()).sort(), ['nginx:2', 'nginx:missing'])
})

void test('rollback --wait', async () => {
  await helm(`rollback app 1 ${WAIT}`)
  assert.deepEqual(await runningImages(), ['nginx:1', 'nginx:1'])
})

void test('uninstall --wait', async () => {
  await helm(`uninstall app --cascade=foreground ${WAIT}`)
  assert.deepEqual(await runningImages(), [])
})
