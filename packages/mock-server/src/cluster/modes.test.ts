import { describe, expect, it } from 'vitest'
import { captureWarnings, plainPod, startCluster } from '../../test/cluster.ts'
import { jobSpec, workload } from '../../test/workloads.ts'
import { createKubeServer, type ClusterOptions, type Images } from '../index.ts'

const images: Images = { web: ({ serve }) => serve(80, () => new Response()), failing: () => 3 }
const sh = (script: string) => ({ command: ['sh', '-c', script] })
const volumeMounts = [{ name: 'v', mountPath: '/v' }]

async function setUp(options: ClusterOptions = {}) {
  const warnings = captureWarnings()
  const cluster = await startCluster({ images, ...options })
  let count = 0
  /** Creates a pod, and returns `Ready` or its phase. */
  async function run(container: object, spec: object = {}): Promise<string> {
    const name = `p${count++}`
    await cluster
      .api('pods')
      .create(plainPod(name, { containers: [{ name: 'app', image: 'app', ...container }], ...spec }))
    await cluster.settled()
    const { status } = await cluster.api('pods').get(name)
    return status.containerStatuses?.[0].ready ? 'Ready' : status.phase
  }
  return { ...cluster, warnings, run }
}

describe.each(['guess', 'strict'] as const)('mode %s', (mode) => {
  it('reports each guess in a Job once', async () => {
    const { api, settled, warnings } = await setUp({ mode })
    const problems = Object.entries({
      'a=(x y); exit 1': 'an array is not supported',
      'a=(x y) & wait': 'an array is not supported',
      'node -e "process.exit(1)"': 'register "busybox": { commands: { "node": () => 0 } }',
      'ecoh hi || true': 'command "ecoh" is not simulated',
      'sh /run.sh': '{ files: { "/run.sh"',
      'command -v curl || exit 0': 'command "curl" is not simulated',
      'cd /app/src': 'directory /app/src does not exist',
      'ulimit -n': 'printing the current value',
    })
    for (const [index, [script, problem]] of problems.entries()) {
      const name = `j${index}`
      await api('jobs').create({ metadata: { name }, spec: jobSpec(script, { backoffLimit: 0, completions: 2 }) })
      await settled()
      expect((await api('jobs').get(name)).status, `${script}`).toMatchObject(
        mode === 'strict' ? { failed: 1 } : { succeeded: 2 },
      )
      expect(warnings).toHaveLength(index + 1)
      for (const part of [`Pod default/${name}-`, script, problem]) expect(warnings[index]).toContain(part)
    }
  })

  it('reports guesses about servers, probes, hooks and volumes', async () => {
    const { run, warnings } = await setUp({ mode })
    const projected = { sources: [{ clusterTrustBundle: { name: 'ca', path: 'ca.pem' } }] }
    const cases: [problem: string, container: object, spec?: object][] = [
      ['command "nginx"', { command: ['nginx'] }],
      ['HTTP on port 81', { image: 'web', readinessProbe: { httpGet: { port: 81 } } }],
      ['HTTP on port 82', { image: 'web', lifecycle: { postStart: { httpGet: { port: 82 } } } }],
      ['gRPC on port 80', { image: 'web', startupProbe: { grpc: { port: 80 } } }],
      ['TCP on port 80', { ...sh('sleep 99'), readinessProbe: { tcpSocket: { port: 80 } } }],
      ['command "pg_isready"', { readinessProbe: { exec: sh('pg_isready; true') } }],
      ['clusterTrustBundle source', { volumeMounts }, { volumes: [{ name: 'v', projected }] }],
      ['csi source', { volumeMounts }, { volumes: [{ name: 'v', csi: { driver: 'a.io' } }] }],
    ]
    for (const [problem, container, spec] of cases) {
      expect((await run(container, spec)) === 'Ready', `${problem}`).toBe(mode === 'guess')
      expect(warnings.splice(0)).toEqual([expect.stringContaining(problem)])
    }
  })

  it('stays quiet about an image without a command, and about simulated behaviour', async () => {
    const { run, step, warnings } = await setUp({ mode })
    const readinessProbe = { tcpSocket: { port: 80 } }
    for (const container of [{}, { args: ['--port=80'], workingDir: '/app/src' }, { image: 'web' }]) {
      expect(await run({ ...container, readinessProbe })).toBe('Ready')
    }
    const script = 'umask 077 && ulimit -n 1024 && hash -r && mkdir -p /app/a/b && echo done'
    expect(await run(sh(script), { restartPolicy: 'Never' })).toBe('Succeeded')
    await step(3000)
    expect(warnings).toEqual([])
  })
})

describe('mode chart', () => {
  it('skips scripts and probes, but runs registered functions', async () => {
    const { run, warnings } = await setUp({ mode: 'chart' })
    const initContainers = [{ name: 'init', image: 'app', ...sh('exit 1') }]
    const readinessProbe = { exec: sh('false'), initialDelaySeconds: 60 }
    expect(await run({ ...sh('exit 1'), readinessProbe }, { initContainers })).toBe('Ready')
    expect(await run(sh('exit 1'), { restartPolicy: 'OnFailure' })).toBe('Succeeded')
    expect(await run({ image: 'failing' }, { restartPolicy: 'Never' })).toBe('Failed')
    expect(warnings).toEqual([])
  })

  it('keeps a finished Job until Helm can have seen it', async () => {
    const { api, list, step } = await setUp({ mode: 'chart' })
    await api('jobs').create({ metadata: { name: 'hook' }, spec: jobSpec('exit 1', { ttlSecondsAfterFinished: 0 }) })
    await step(29_000)
    expect(await list('jobs.batch')).toMatchObject([{ status: { succeeded: 1 } }])
    await step(1000)
    expect(await list('jobs.batch')).toEqual([])
  })

  it('starts a pod without its Secrets, and names them', async () => {
    const { run, warnings } = await setUp({ mode: 'chart' })
    const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'auth', key: 'a' } } }]
    const volumes = [{ name: 'v', secret: { secretName: 'tls', items: [{ key: 'a', path: 'a' }] } }]
    expect(await run({ env, volumeMounts }, { volumes })).toBe('Ready')
    expect(warnings).toEqual(['tls', 'auth'].map((name) => expect.stringContaining(`secret "${name}" not found`)))
  })

  it("gives LoadBalancers an address, and accepts a chart's metrics APIService", async () => {
    const { kube, api, client, list, settled } = await setUp({ mode: 'chart' })
    for (const name of ['a', 'b']) {
      await api('services').create({ metadata: { name }, spec: { type: 'LoadBalancer', ports: [{ port: 443 }] } })
    }
    const path = '/apis/apiregistration.k8s.io/v1/apiservices'
    const metadata = { name: 'v1beta1.metrics.k8s.io' }
    const service = { namespace: 'default', name: 'a' }
    const spec = { group: 'metrics.k8s.io', version: 'v1beta1', groupPriorityMinimum: 1, versionPriority: 1, service }
    await client.request({ method: 'POST', path, body: { metadata, spec } })
    await settled()
    expect((await list('services')).map(({ status }) => status.loadBalancer.ingress?.[0].ip)).toEqual([
      '198.18.0.1',
      '198.18.0.2',
      undefined,
    ])
    expect(await client.request({ method: 'GET', path: `${path}/${metadata.name}` })).toMatchObject({
      status: { conditions: [{ type: 'Available', status: 'True' }] },
    })
    expect((await kube.fetch('/apis/metrics.k8s.io/v1beta1/nodes')).status).toBe(200)
  })
})

it('rejects an unknown mode', () => {
  expect(() => createKubeServer({ cluster: { mode: 'helm' as never } })).toThrow('one of guess, strict, chart')
})

it('a stuck pod prints why, once for all replicas', async () => {
  const { kube, api, run, step, warnings } = await setUp({ images: { v1: { pullError: 'denied' } } })
  await run({ volumeMounts }, { volumes: [{ name: 'v', secret: { secretName: 'tls' } }] })
  await run({}, { nodeSelector: { a: 'b' } })
  await run({}, { nodeName: 'typo' })
  await run(sh('exit 3'))
  await run({ readinessProbe: { exec: sh('echo down; false') } })
  await api('replicasets').create(workload('web', { replicas: 2 }))
  await run({ envFrom: [{ secretRef: { name: 'late' } }] })
  await kube.cluster.holdPods({ name: 'p6' })
  await run({})
  await step(2999)
  await api('secrets').create({ metadata: { name: 'late' } })
  expect(warnings).toEqual([])
  await step(4000)
  expect(warnings).toEqual(
    [
      /Pod default\/p0 is stuck after 3 s: FailedMount.*secret "tls" not found/,
      /p1 .*Unschedulable: 0\/1 nodes/,
      /p2 .*node "typo" does not exist/,
      /p3 .*CrashLoopBackOff.*exit code 3/,
      /p4 .*Readiness probe failed: down/,
      /web-.*ImagePullBackOff.*denied/,
    ].map((pattern) => expect.stringMatching(pattern)),
  )
})
