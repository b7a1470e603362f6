import { Informer } from '@freshread/client'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { createKubeServer, type ContainerContext, type Images } from '../../index.ts'
import { ImageRegistry } from './images.ts'

const sh = (script: string, name = 'app') => ({ name, image: 'busybox', command: ['sh', '-c', script] })

async function setUp(images: Images = {}) {
  const cluster = await startCluster({ images })
  const pods = cluster.api('pods')
  const status = async (name = 'p') => {
    await cluster.settled()
    return (await pods.get(name)).status
  }
  return {
    ...cluster,
    pods,
    status,
    async run(container: object = {}, spec: object = {}, name = 'p') {
      await pods.create(plainPod(name, { containers: [{ name: 'app', image: 'app', ...container }], ...spec }))
      return status(name)
    },
    container: async (name = 'p') => (await status(name)).containerStatuses[0],
    condition: async (wanted: string) =>
      (await status()).conditions.find(({ type }: { type: string }) => type === wanted),
    events: async () =>
      (await cluster.list('events'))
        .filter(({ source }) => source.component === 'kubelet')
        .map(({ reason, message }) => `${reason}: ${message}`),
    log: async (query = '', name = 'p') =>
      (await cluster.kube.fetch(`/api/v1/namespaces/default/pods/${name}/log?${query}`)).text(),
  }
}

describe('pod lifecycle', () => {
  it('reports each step from creation to deletion once', async () => {
    const { pods, run, settled, events } = await setUp()
    const seen: string[] = []
    const informer = new Informer(pods).on('update', ({ status: { phase, containerStatuses: [app] = [] } }) => {
      if (app) seen.push(`${phase} ${Object.keys(app.state)} ${app.ready}`)
    })
    onTestFinished(() => informer.stop())
    await informer.start().whenSynced()
    expect(await run()).toMatchObject({ hostIP: '172.18.0.2', podIP: expect.stringMatching(/^10\.128\.0\./) })
    expect(seen.splice(0)).toEqual(['Pending waiting false', 'Running running true'])
    await pods.delete('p')
    await settled()
    expect([...new Set(seen)]).toEqual(['Running running true', 'Running running false', 'Succeeded terminated false'])
    expect(informer.store.size).toBe(0)
    expect((await events()).map((event) => event.split(':')[0])).toEqual([
      'Pulling',
      'Pulled',
      'Created',
      'Started',
      'Killing',
    ])
  })

  it.each([
    ['Never', 0, 'Succeeded', 0],
    ['Never', 3, 'Failed', 0],
    ['OnFailure', 0, 'Succeeded', 0],
    ['OnFailure', 3, 'Running', 1],
    ['Always', 0, 'Running', 1],
  ])('with restartPolicy %s, exit code %i leads to %s', async (restartPolicy, code, phase, restartCount) => {
    const { run } = await setUp()
    expect(await run(sh(`exit ${code}`), { restartPolicy })).toMatchObject({
      phase,
      containerStatuses: [{ restartCount }],
    })
  })

  it('backs off from 10 s up to 5 min, and keeps the previous log', async () => {
    expectWarning('is stuck after 3 s: CrashLoopBackOff')
    const { run, step, container, log } = await setUp({
      app: ({ restartCount }) => {
        throw new Error(`crash ${restartCount}`)
      },
    })
    await run({ terminationMessagePolicy: 'FallbackToLogsOnError' })
    for (const [index, seconds] of [10, 20, 40, 80, 160, 300].entries()) {
      await step(seconds * 1000 - 1)
      expect((await container()).restartCount).toBe(index + 1)
      await step(1)
    }
    expect(await container()).toMatchObject({
      state: { waiting: { reason: 'CrashLoopBackOff', message: expect.stringContaining('back-off 5m0s restarting') } },
      lastState: { terminated: { exitCode: 1, message: expect.stringContaining('crash 7') } },
    })
    expect(await log('previous=true')).toContain('crash 7')
  })

  it('never reports a container that crashes at once as ready', async () => {
    const { pods, run } = await setUp()
    const seen = new Set()
    const informer = new Informer(pods).on('update', ({ status }) => seen.add(status.containerStatuses?.[0].ready))
    onTestFinished(() => informer.stop())
    await informer.start().whenSynced()
    await run(sh('echo a; exit 1'))
    expect([...seen]).toEqual([undefined, false])
  })

  it('stops a container whose postStart hook fails', async () => {
    const { run, events, log } = await setUp()
    const { command } = sh('echo hook > /proc/1/fd/1; exit 1')
    const status = await run(
      { ...sh('sleep 9'), lifecycle: { postStart: { exec: { command } } } },
      { restartPolicy: 'Never' },
    )
    expect([status.phase, await log()]).toEqual(['Failed', 'hook\n'])
    expect(await events()).toContain('FailedPostStartHook: PostStartHook failed')
  })

  it('starts init containers in order, and stops sidecars last in reverse', async () => {
    const order: string[] = []
    const { run, step, status, condition } = await setUp({
      async app({ name, sleep, untilStopped }) {
        order.push(`+${name}`)
        await (name.startsWith('side') ? untilStopped() : sleep(1000))
        order.push(`-${name}`)
        return name.startsWith('side') ? 1 : 0
      },
    })
    const initContainers = ['side1', 'init', 'side2'].map((name) => ({
      name,
      image: 'app',
      restartPolicy: name === 'init' ? undefined : 'Always',
    }))
    expect((await run({}, { initContainers, restartPolicy: 'Never' })).phase).toBe('Pending')
    expect((await condition('Initialized')).message).toBe('containers with incomplete status: [init side2]')
    await step(1000)
    await step(1000)
    expect([(await status()).phase, order.join(' ')]).toEqual([
      'Succeeded',
      '+side1 +init -init +side2 +app -app -side2 -side1',
    ])
  })

  it.each([
    ['Never', 'Failed'],
    ['Always', 'Pending'],
  ])('a failing init container under %s leaves the pod %s', async (restartPolicy, phase) => {
    const { run, pods, settled, list } = await setUp()
    expect(await run({}, { restartPolicy, initContainers: [sh('exit 1', 'init')] })).toMatchObject({
      phase,
      containerStatuses: [{ state: { waiting: { reason: 'PodInitializing' } } }],
    })
    await pods.delete('p')
    await settled()
    expect(await list('pods')).toEqual([])
  })

  it('keeps an unknown command running, except in an init container or Job', async () => {
    expectWarning('is not simulated')
    const { run, api, list } = await setUp()
    await api('jobs').create({
      metadata: { name: 'j' },
      spec: { template: { spec: { restartPolicy: 'Never', containers: [sh('./migrate && perl -e 1')] } } },
    })
    const status = await run(sh('exec server'), { initContainers: [sh('until nslookup db; do sleep 1; done', 'init')] })
    expect(status.containerStatuses).toMatchObject([{ ready: true, restartCount: 0 }])
    expect(await list('jobs')).toMatchObject([{ status: { succeeded: 1 } }])
  })

  it('runs preStop, sends SIGTERM, and kills the container when the grace period ends', async () => {
    let context!: ContainerContext
    const { run, pods, step, list, condition } = await setUp({
      app: (container) => new Promise(() => (context = container)),
    })
    await run({ lifecycle: { preStop: { sleep: { seconds: 5 } } } })
    await pods.delete('p')
    expect([(await condition('Ready')).status, context.signal.aborted]).toEqual(['False', false])
    await step(29_999)
    expect([context.signal.aborted, (await list('pods')).length]).toEqual([true, 1])
    await step(1)
    expect(await list('pods')).toEqual([])
  })

  it('fails a pod at its active deadline', async () => {
    const { run, step, status } = await setUp()
    await run({}, { activeDeadlineSeconds: 5 })
    await step(5000)
    expect(await status()).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' })
  })

  it('runs an ephemeral container once', async () => {
    const { run, pods, client, status } = await setUp()
    await run()
    const body = await pods.get('p')
    body.spec.ephemeralContainers = [sh('printf hi > /dev/termination-log', 'debug')]
    await client.request({ method: 'PUT', path: '/api/v1/namespaces/default/pods/p/ephemeralcontainers', body })
    expect(await status()).toMatchObject({
      phase: 'Running',
      ephemeralContainerStatuses: [{ state: { terminated: { message: 'hi' } } }],
    })
  })
})

describe('resources and identity', () => {
  it.each(['Always', 'OnFailure'])(
    'a resize follows the resize policy under restartPolicy %s',
    async (restartPolicy) => {
      const { run, pods, client, container } = await setUp()
      const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }]
      await run({ resizePolicy, resources: { requests: { cpu: '1', memory: '1Gi' } } }, { restartPolicy })
      for (const [restartCount, memory] of ['1Gi', '2Gi', '3Gi'].entries()) {
        const body = await pods.get('p')
        const resources = (body.spec.containers[0].resources = { requests: { cpu: '2', memory } })
        await client.request({ method: 'PUT', path: '/api/v1/namespaces/default/pods/p/resize', body })
        expect(await container()).toMatchObject({ ready: true, restartCount, resources })
      }
    },
  )

  it("a node's allocatable resources follow its capacity, except values that a test has set", async () => {
    const { run, api, status, settled } = await setUp()
    const patch = async (change: object) => {
      await api('nodes').status.patch('node-1', { status: change })
      await settled()
      return (await api('nodes').get('node-1')).status.allocatable
    }
    expect((await run({ resources: { limits: { 'a.io/gpu': 2 } } })).phase).toBe('Pending')
    await patch({ capacity: { 'a.io/gpu': '1' }, allocatable: { cpu: '3' } })
    expect(await patch({ capacity: { 'a.io/gpu': '2' } })).toMatchObject({ 'a.io/gpu': '2', cpu: '3' })
    expect((await status()).phase).toBe('Running')
    expect(await patch({ capacity: { 'a.io/gpu': null } })).not.toHaveProperty(['a.io/gpu'])
  })

  it('id prints the groups of the security context', async () => {
    const { run, log } = await setUp()
    const securityContext = { runAsUser: 1, runAsGroup: 9, fsGroup: 2, supplementalGroups: [4] }
    await run({ ...sh('id; id -g; id -G'), securityContext: { runAsGroup: 3 } }, { securityContext })
    expect(await log()).toBe('uid=1 gid=3 groups=2,3,4\n3\n3 2 4\n')
  })
})

describe('images', () => {
  it('does not apply the wildcard image "*" to the cluster\'s system pod', async () => {
    const { kube } = await setUp({ '*': () => 1 })
    expect(await kube.dump('pods')).toMatchObject([
      { status: { containerStatuses: [{ ready: true, restartCount: 0 }] } },
    ])
  })

  it('reports ImagePullBackOff for a failing pull, and restarts the container when its image changes', async () => {
    expectWarning('does not match "app:bad"')
    const { kube, run, pods, container, events, log } = await setUp({ 'app:bad': { pullError: 'not found' } })
    const setImage = (image: string) => pods.patch('p', { spec: { containers: [{ name: 'app', image }] } }, 'strategic')
    await run({ image: 'UPPER' })
    expect((await container()).state.waiting.reason).toBe('InvalidImageName')
    await setImage('app:bad')
    expect((await container()).state.waiting.reason).toBe('ImagePullBackOff')
    expect(await events()).toContain('Failed: Error: ErrImagePull')
    expect(await log()).toContain('trying and failing to pull image')
    await kube.cluster.registerImage('app:bad', {})
    expect(await container()).toMatchObject({ ready: true, restartCount: 0 })
    await setImage('localhost:5000/a/app:2')
    expect(await container()).toMatchObject({ ready: true, restartCount: 1, image: 'localhost:5000/a/app:2' })
  })

  it.each([
    ['docker.io/library/a:1', 'a:1'],
    ['a:1@sha256:00', 'a:1'],
    ['a:2', 'a'],
    ['b', 'b:latest'],
    ['host:5000/a', '*'],
  ])('matches the image reference %s to the registered name %s', (reference, name) => {
    const registry = new ImageRegistry(
      Object.fromEntries(['a', 'a:1', 'b:latest', '*'].map((key) => [key, { env: { key } }])),
    )
    expect(registry.find(reference).env).toEqual({ key: name })
  })

  it.each([
    [[], 'Invalid images'],
    [{ a: 1 }, 'Invalid image "a"'],
    [{ a: { main() {} } }, 'unknown option "main"'],
    [{ a: { env: { A: 1 } } }, '"env" must be'],
  ])('rejects %j', (images, message) => {
    expect(() => createKubeServer({ cluster: { images: images as never } })).toThrow(message)
  })
})

describe('configuration', () => {
  it('waits for a missing Secret and key, then resolves the environment', async () => {
    let context!: ContainerContext
    const { run, api, container, settled } = await setUp({ app: (started) => (context = started).untilStopped() })
    await api('configmaps').create({ metadata: { name: 'c' }, data: { A: '1' } })
    await run({
      command: ['run'],
      args: ['$(B)', '$$(B)', '$(NONE)'],
      resources: { limits: { cpu: '1500m' } },
      envFrom: [{ prefix: 'C_', configMapRef: { name: 'c' } }, { secretRef: { name: 'none', optional: true } }],
      env: [
        { name: 'S', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } },
        { name: 'B', value: '$(C_A)$(S)' },
        { name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
        { name: 'CPU', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } },
      ],
    })
    expect((await container()).state.waiting).toEqual({
      reason: 'CreateContainerConfigError',
      message: 'secret "s" not found',
    })
    await api('secrets').create({ metadata: { name: 's' } })
    expect((await container()).state.waiting.message).toBe("couldn't find key k in Secret default/s")
    await api('secrets').patch('s', { stringData: { k: 'ü' } })
    await settled()
    expect(context.command).toEqual(['run', '1ü', '$(B)', '$(NONE)'])
    expect(context.env).toMatchObject({ NODE: 'node-1', CPU: '2', HOSTNAME: 'p', KUBERNETES_SERVICE_PORT: '443' })
    expect(context.fs.readText('/var/run/secrets/kubernetes.io/serviceaccount/token')).toMatch(/^ey/)
  })

  it('waits for a mounted ConfigMap, and updates it except under subPath', async () => {
    let fs!: ContainerContext['fs']
    const { run, api, events, settled } = await setUp({ app: (started) => ({ fs } = started).untilStopped() })
    const volumeMounts = [
      { name: 'v', mountPath: '/config/' },
      { name: 'v', mountPath: '/etc/a', subPath: 'a' },
    ]
    expect((await run({ volumeMounts }, { volumes: [{ name: 'v', configMap: { name: 'c' } }] })).phase).toBe('Pending')
    expect(await events()).toEqual(['FailedMount: MountVolume.SetUp failed for volume "v" : configmap "c" not found'])
    await api('configmaps').create({ metadata: { name: 'c' }, data: { a: '1', old: '' }, binaryData: { b: '/w==' } })
    await settled()
    await api('configmaps').patch('c', { data: { a: '2', old: null } })
    await settled()
    expect([
      fs.readdir('/config'),
      fs.readText('/config/a'),
      fs.readText('/etc/a'),
      ...fs.readFile('/config/b'),
    ]).toEqual([['a', 'b'], '2', '1', 255])
    expect(() => fs.writeFile('/config/a', '')).toThrow('Read-only file system')
  })

  it.each([
    [{ emptyDir: {} }, 'q\n'],
    [{ hostPath: { path: '/simulated' } }, 'p\nq\n'],
    [{ persistentVolumeClaim: { claimName: 'c' } }, 'p\nq\n'],
  ])('shares files between containers that mount the volume %j', async (source, expected) => {
    const { run, api, log } = await setUp()
    await api('persistentvolumeclaims').create({
      metadata: { name: 'c' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    })
    const volumeMounts = [{ name: 'v', mountPath: '/data' }]
    const spec = {
      restartPolicy: 'Never',
      volumes: [{ name: 'v', ...source }],
      initContainers: [{ ...sh('hostname | tee -a /data/f /tmp/private', 'init'), volumeMounts }],
    }
    for (const name of ['p', 'q']) await run({ ...sh('cat /data/f; ls /tmp'), volumeMounts }, spec, name)
    expect(await log('container=app', 'q')).toBe(expected)
  })
})

describe('readiness and probes', () => {
  it('marks a pod Ready only if setReady, the readiness probe and the readiness gates all pass', async () => {
    let context!: ContainerContext
    let status = 200
    const { run, pods, step, condition, container } = await setUp({
      app(started) {
        context = started
        context.setReady(false)
        context.serve(80, () => new Response(null, { status }))
      },
    })
    await run(
      {
        ports: [{ name: 'http', containerPort: 80 }],
        readinessProbe: { httpGet: { port: 'http' }, failureThreshold: 2 },
      },
      { readinessGates: [{ conditionType: 'a.io/b' }] },
    )
    expect((await condition('Ready')).reason).toBe('ContainersNotReady')
    context.setReady(true)
    expect((await condition('Ready')).reason).toBe('ReadinessGatesNotReady')
    await pods.status.patch('p', { status: { conditions: [{ type: 'a.io/b', status: 'True' }] } }, 'strategic')
    status = 503
    await step(10_000)
    expect((await condition('Ready')).status).toBe('True')
    await step(10_000)
    expect((await container()).ready).toBe(false)
  })

  it('treats a probe of an unsimulated port or command as successful after its initial delay', async () => {
    expectWarning('command "redis-cli" is not simulated')
    const { run, step, container } = await setUp()
    await run({
      startupProbe: { tcpSocket: { port: 1 }, initialDelaySeconds: 5 },
      readinessProbe: { exec: { command: sh('redis-cli ping | grep PONG').command } },
      livenessProbe: { httpGet: { port: 1 } },
    })
    expect(await container()).toMatchObject({ started: false, ready: false })
    await step(60_000)
    expect(await container()).toMatchObject({ started: true, ready: true, restartCount: 0 })
  })

  it('restarts a container that fails its liveness probe', async () => {
    const { run, step, container, events } = await setUp()
    await run({
      ...sh('touch /tmp/ok; sleep 5; rm /tmp/ok; sleep 600'),
      livenessProbe: { exec: { command: ['cat', '/tmp/ok'] } },
    })
    await step(29_999)
    expect((await container()).restartCount).toBe(0)
    await step(1)
    expect((await container()).restartCount).toBe(1)
    expect(await events()).toContain('Killing: Container app failed liveness probe, will be restarted')
  })
})

describe('test controls', () => {
  it('crashContainer() terminates a container with the given reason, and the container restarts', async () => {
    const { kube, run, container } = await setUp()
    await run()
    await expect(kube.cluster.crashContainer('nope')).rejects.toThrow('Pod default/nope: no node runs it')
    await expect(kube.cluster.crashContainer('p', { container: 'x' })).rejects.toThrow('Choose one of: app')
    await expect(kube.cluster.crashContainer('p', { code: 2 } as never)).rejects.toThrow('unknown option "code"')
    await kube.cluster.crashContainer('p', { reason: 'OOMKilled' })
    expect(await container()).toMatchObject({
      ready: true,
      restartCount: 1,
      lastState: { terminated: { exitCode: 137, reason: 'OOMKilled' } },
    })
  })

  it('resumes containers after a restore, and stops them on close', async () => {
    const signals: AbortSignal[] = []
    const { kube, clock, run, step, status } = await setUp()
    await kube.cluster.registerImage('app', async ({ signal, sleep }) => {
      signals.push(signal)
      for (;;) await sleep(1000).catch(() => {})
    })
    const before = await run({}, { initContainers: [sh('true', 'init')] })
    const snapshot = await kube.control.snapshot()
    await step(2000)
    await kube.control.restore(snapshot)
    expect(await status()).toEqual(before)
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, false])
    expect((await run({}, {}, 'q')).podIP).not.toBe(before.podIP)
    await kube.close()
    expect([signals.every(({ aborted }) => aborted), clock.pendingTimers]).toEqual([true, 0])
  })
})

describe('images without set-up', () => {
  it('assumes that common image directories such as /app exist, but not other directories', async () => {
    expectWarning('Assuming that the real image has it')
    const { run } = await setUp({ exact: { files: {} } })
    const securityContext = { readOnlyRootFilesystem: true }
    const containers = [
      sh('cd /app && cd src && test "$PWD" = /app/src', 'enter'),
      { ...sh('cd /usr/src/app', 'enter-read-only'), securityContext },
      sh('cd /usr/share; echo a > nginx/html/index.html && ls nginx/html', 'write'),
      { ...sh('echo a > /app/a', 'write-read-only'), securityContext },
      sh('echo a > /data/a', 'forgotten-volume'),
      sh('cd /etc/hosts/a', 'below-file'),
      { ...sh('cd /app/a', 'in-volume'), volumeMounts: [{ name: 'v', mountPath: '/app' }] },
      { ...sh('cd /app', 'listed-files'), image: 'exact' },
    ]
    const status = await run({}, { containers, restartPolicy: 'Never', volumes: [{ name: 'v', emptyDir: {} }] })
    const statuses: { name: string; state: { terminated: { exitCode: number } } }[] = status.containerStatuses
    const succeeded = statuses.filter(({ state }) => state.terminated.exitCode === 0)
    expect(succeeded.map(({ name }) => name)).toEqual(['enter', 'enter-read-only', 'write'])
  })

  it('warns once about a Job that cannot finish, and about an image registered without its registry', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const { api, run } = await setUp({ report: () => 0, idle: {} })
    const containers = [
      { name: 'a', image: 'migrate:1' },
      { name: 'b', image: 'ghcr.io/acme/report:1', args: ['daily'] },
      { name: 'c', image: 'idle' },
      { name: 'd', image: 'acme/my-report', args: ['daily'] },
    ]
    const template = { spec: { containers, restartPolicy: 'Never' } }
    await api('jobs').create({ metadata: { name: 'job' }, spec: { parallelism: 2, template } })
    await run()
    expect(warn.mock.calls.flat()).toEqual([
      expect.stringContaining('image "migrate:1" has no command or function, so its Job never finishes'),
      expect.stringContaining('does not match "report". To use that entry, register it as "ghcr.io/acme/report"'),
      expect.stringContaining(`container "b" (daily): the image's entry point is not simulated`),
      expect.stringContaining(`container "d" (daily): the image's entry point is not simulated`),
    ])
  })
})
