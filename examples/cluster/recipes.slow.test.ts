// Each comparison runs a recipe on one cluster, and kubectl on an identical one.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { FreshReadSession, KubeClient } from '@freshread/client'
import { createKubeServer, FakeClock } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { externalTool } from '../../test/support/external-tool.ts'
import { drain } from './drain.ts'
import { eventsFor } from './events.ts'
import { undoRollout } from './undo-rollout.ts'

const KUBECTL = externalTool('kubectl') ?? ''
const containers = [{ name: 'main', image: 'app' }]
const volumes = [{ name: 'scratch', emptyDir: {} }]

type Manifest = { apiVersion: string; kind: string; metadata: { name: string } }

const pod = (name: string, spec = {}, metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name }, ...metadata },
  spec: { containers, ...spec },
})

const workload = (kind: string, name: string, podSpec = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers, ...podSpec } },
  },
})

async function start(objects: Manifest[]) {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, cluster: true })
  onTestFinished(() => server.close())
  await server.load(objects)
  await server.cluster.settled()
  const served = await serve({ server })
  onTestFinished(() => served.close())
  const HOME = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(HOME, { recursive: true }))
  const env = { HOME, KUBECONFIG: join(HOME, 'config'), PATH: process.env['PATH'] }
  writeFileSync(env.KUBECONFIG, served.kubeconfig)
  const kube = new KubeClient({
    baseURL: served.url,
    fetch: server.fetch,
    session: new FreshReadSession({ clock }),
  })
  onTestFinished(() => kube.session.close())
  return { server, kube, kubectl: (line: string) => promisify(execFile)(KUBECTL, line.split(' '), { env }) }
}

describe.skipIf(!KUBECTL)('drain', () => {
  const DRAIN = 'drain node-1 --ignore-daemonsets'
  const web = workload('Deployment', 'web')
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'web' },
    spec: { minAvailable: 1, selector: web.spec.selector },
  }

  async function nodeState({ kube }: { kube: KubeClient }) {
    const pods = kube.resource('v1', 'pods', { namespace: 'default' })
    const { items } = await pods.list({ fieldSelector: 'spec.nodeName=node-1' }).all()
    const { spec } = await kube.resource('v1', 'nodes').get('node-1')
    return { unschedulable: spec?.unschedulable, apps: items.map(({ metadata }) => metadata.labels?.['app']) }
  }

  it('leaves only DaemonSet and mirror pods, as kubectl does', async () => {
    const objects = [
      web,
      workload('StatefulSet', 'db'),
      workload('DaemonSet', 'agent', { volumes }),
      pod('finished', { volumes, restartPolicy: 'Never', containers: [{ ...containers[0], command: ['true'] }] }),
      pod('mirror', { nodeName: 'node-1' }, { annotations: { 'kubernetes.io/config.mirror': '' } }),
    ]
    const [ours, theirs] = [await start(objects), await start(objects)]
    await drain(ours.kube, 'node-1')
    const state = await nodeState(ours)
    await theirs.kubectl(DRAIN)
    expect(state).toEqual(await nodeState(theirs))
    expect(state).toEqual({ unschedulable: true, apps: ['agent', 'mirror'] })
  })

  it.each([
    ['no controller', pod('worker')],
    ['an emptyDir', workload('Deployment', 'worker', { volumes })],
  ])('evicts nothing if one pod has %s, as kubectl does', async (_, blocker) => {
    const [ours, theirs] = [await start([web, blocker]), await start([web, blocker])]
    await expect(drain(ours.kube, 'node-1')).rejects.toThrow('default/worker')
    await expect(theirs.kubectl(DRAIN)).rejects.toThrow('default/worker')
    expect(await nodeState(ours)).toEqual(await nodeState(theirs))
  })

  it('keeps a pod that a budget protects, as kubectl does', async () => {
    const [ours, theirs] = [await start([web, budget]), await start([web, budget])]
    await expect(drain(ours.kube, 'node-1', () => Promise.reject(new Error('gave up')))).rejects.toThrow('gave up')
    const draining = theirs.kubectl(DRAIN)
    draining.child.stderr?.on('data', (text: string) => text.includes('disruption budget') && draining.child.kill())
    await expect(draining).rejects.toThrow('disruption budget')
    expect(await nodeState(ours)).toEqual(await nodeState(theirs))
  })

  it('retries until the budget allows the eviction', async () => {
    const { kube } = await start([web, budget])
    const budgets = kube.resource('policy/v1', 'poddisruptionbudgets', { namespace: 'default' })
    const backOff = vi.fn(async () => void (await budgets.delete('web')))
    await drain(kube, 'node-1', backOff)
    expect(backOff).toHaveBeenCalledOnce()
    expect((await nodeState({ kube })).apps).toEqual([])
  })
})

describe.skipIf(!KUBECTL)('undoRollout', () => {
  /** Each revision adds an annotation and a label, which a rollback must remove. */
  async function startWithHistory(revisions: number, paused = false) {
    const cluster = await start([workload('Deployment', 'web')])
    const deployments = cluster.kube.resource('apps/v1', 'deployments', { namespace: 'default' })
    for (let revision = 2; revision <= revisions; revision++) {
      const labels = { [`since-${revision}`]: 'true' }
      const annotations = { ...labels, 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(labels) }
      await deployments.patch('web', { metadata: { annotations }, spec: { template: { metadata: { labels } } } })
      await cluster.server.cluster.settled()
    }
    await deployments.patch('web', { spec: { paused } })
    const state = async () => {
      await cluster.server.cluster.settled()
      const { metadata, spec } = await deployments.get('web')
      return { annotations: metadata.annotations, generation: metadata.generation, spec }
    }
    return { ...cluster, state }
  }

  it.each([
    ['the previous revision', undefined],
    ['an older revision', 2],
    ['the current revision', 10],
  ])('restores %s as kubectl does', async (_, revision) => {
    const [ours, theirs] = [await startWithHistory(10), await startWithHistory(10)]
    await undoRollout(ours.kube, 'default', 'web', revision)
    await theirs.kubectl(`rollout undo deployment/web --to-revision=${revision ?? 0}`)
    expect(await ours.state()).toEqual(await theirs.state())
  })

  it.each([
    ['a paused Deployment', 2, true, 0, /paused/],
    ['a Deployment without history', 1, false, 0, /no (revision|rollout history)/],
    ['an unknown revision', 2, false, 7, /revision 7/],
  ])('refuses %s as kubectl does', async (_, revisions, paused, revision, message) => {
    const [ours, theirs] = [await startWithHistory(revisions, paused), await startWithHistory(revisions, paused)]
    await expect(undoRollout(ours.kube, 'default', 'web', revision)).rejects.toThrow(message)
    await expect(theirs.kubectl(`rollout undo deployment/web --to-revision=${revision}`)).rejects.toThrow(message)
    expect(await ours.state()).toEqual(await theirs.state())
  })
})

describe.skipIf(!KUBECTL)('eventsFor', () => {
  const at = (seconds: string) => `2026-01-01T00:00:${seconds}Z`
  const names = (items: { metadata?: { name?: string } }[]) => items.map(({ metadata }) => metadata?.name)

  it.each([
    { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', namespace: 'default' },
    { apiVersion: 'v1', kind: 'Node', name: 'web' },
  ])('selects and orders the Events of a $kind as kubectl does', async (target) => {
    const common = {
      apiVersion: 'v1',
      kind: 'Event',
      involvedObject: target,
      action: 'Test',
      reason: 'Test',
      reportingComponent: 'test',
      reportingInstance: 'test',
    }
    const event = (name: string, fields: object) => ({ ...common, metadata: { name }, ...fields })
    const { kube, kubectl } = await start([
      event('a', { eventTime: at('00.000000'), series: { count: 2, lastObservedTime: at('09.000000') } }),
      event('b', { eventTime: at('05.000002') }),
      event('c', { eventTime: at('05.000001') }),
      event('d', { lastTimestamp: at('05') }),
      event('e', {}),
      event('other-name', { involvedObject: { ...target, name: 'db' } }),
      event('other-kind', { involvedObject: { ...target, kind: 'Widget' } }),
      event('other-group', { involvedObject: { ...target, apiVersion: 'example.com/v1' } }),
    ])
    const ours = names(await eventsFor(kube, target))
    const { stdout } = await kubectl(`events --for ${target.kind}/web -o json`)
    expect(ours).toEqual(names(JSON.parse(stdout).items))
    expect(ours).toEqual(['e', 'd', 'c', 'b', 'a'])
  })
})
