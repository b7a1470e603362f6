// Runs both sides of each table row in docs/guides/from-client-node.md, each in a new cluster.
import { execFile, spawnSync } from 'node:child_process'
import { readFile, realpath } from 'node:fs/promises'
import { promisify } from 'node:util'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import * as freshRead from '../../../packages/client/src/index.ts'
import * as freshReadNode from '../../../packages/client/src/node.ts'
import { externalTool } from '../../support/external-tool.ts'
import { clientNodeVersions } from './client-node.ts'
import { comparable, startCluster, stateOf } from './cluster.ts'
import { type Pair, readGuide } from './guide.ts'
import { scenarios, type Side, VARIABLES } from './scenarios.ts'

// This imports client-node too, so it must load after ./client-node.ts.
const { attachKubeConfig } = await import('../../../packages/client/src/client-node.ts')

const { setup, pairs } = readGuide()

const kubectl = externalTool('kubectl')
const kubectlVersion = kubectl && spawnSync(kubectl, ['version', '--client'], { encoding: 'utf8' }).stdout
const kubectlHasWebSockets = Number(/v1\.(\d+)/.exec(kubectlVersion ?? '')?.[1]) >= 31

type Runner = Pick<Side, 'run' | 'evaluate' | 'printed'>

/** Runs `code` after a code block of the guide. Both can use the names in `scope`. */
function javaScript(block: string, code: string, scope: object): Runner {
  let evaluateInBlock: ((code: string, variables: object) => Promise<unknown>) | undefined
  function evaluate(source: string, variables = {}) {
    // The block runs on first use, because a scenario may change the kubeconfig first.
    const body = `${block}\nreturn (code, variables) => eval('(async () => { with (variables) ' + code + ' })()')`
    evaluateInBlock ??= new Function('scope', `with (scope) { ${body} }`)({ ...scope, ...VARIABLES })
    return evaluateInBlock!(source.startsWith('for ') ? source : `return ${source}`, variables)
  }
  return {
    evaluate,
    run: (variables) => evaluate(code, variables),
    printed: () => Promise.reject(new Error('Only kubectl prints')),
  }
}

function command(line: string): Runner {
  let output = ''
  return {
    async run() {
      const running = promisify(execFile)(kubectl!, ['--cache-dir=cache', ...line.split(' ').slice(1)])
      onTestFinished(() => void running.child.kill())
      running.child.stdout!.on('data', (data) => (output += data))
      return (await running).stdout
    },
    evaluate: () => Promise.reject(new Error('kubectl evaluates no JavaScript')),
    printed: (pattern) => vi.waitUntil(() => pattern.exec(output), { timeout: 10_000 }),
  }
}

async function outcomeOf(pair: Pair, side: 'before' | 'after', runner: Runner) {
  const cluster = await startCluster()
  const initial = await stateOf(cluster)
  const scenario = scenarios.find(({ row }) => row.test(pair.before))!
  const result = comparable(await scenario[side]({ ...cluster, ...runner }))
  const state = await stateOf(cluster)
  if (!result) expect(state, 'The row has no result and changes nothing. Add a scenario for it').not.toEqual(initial)
  return { result, state }
}

function freshReadSide({ after }: Pair): Runner {
  return javaScript(setup.after, after, { ...freshRead, ...freshReadNode, readFile, realpath })
}

/** Caches FreshRead's result for each row, because it does not depend on the version of client-node. */
const freshReadOutcomes = new Map<Pair, unknown>()

async function compare(pair: Pair, runner: Runner) {
  const before = await outcomeOf(pair, 'before', runner)
  const after = freshReadOutcomes.get(pair) ?? (await outcomeOf(pair, 'after', freshReadSide(pair)))
  freshReadOutcomes.set(pair, after)
  expect(after).toEqual(before)
}

describe.each(clientNodeVersions)('client-node %s', (major, clientNode) => {
  const scope = { ...clientNode, attachKubeConfig, FreshReadSession: freshRead.FreshReadSession, namespace: 'default' }

  for (const pair of pairs.filter(({ tool }) => tool === 'client-node')) {
    test(`${pair.before} matches ${pair.after}`, ({ skip }) => {
      skip(
        major === '1' && pair.before.includes('cpFromPod'),
        'client-node 1.4 cannot read the gzip archive that it requests',
      )
      return compare(pair, javaScript(setup.before, pair.before, scope))
    })
  }

  test("clients that share a session read each other's writes from a lagging cache", async () => {
    const { server } = await startCluster()
    const session = new freshRead.FreshReadSession({ timeoutMs: 120_000 })
    const kubeConfig = new clientNode.KubeConfig()
    kubeConfig.loadFromDefault()
    attachKubeConfig(kubeConfig, session)
    const core = kubeConfig.makeApiClient(clientNode.CoreV1Api)
    const secrets = freshReadNode.connect({ session }).resource('v1', 'secrets', { namespace: 'default' })
    server.control.lag(300)

    await core.createNamespacedSecret({ namespace: 'default', body: { metadata: { name: 'a' } } })
    expect((await secrets.list({ resourceVersion: '0' }).all()).items).toHaveLength(1)

    await secrets.create({ metadata: { name: 'b' } })
    expect((await core.listNamespacedSecret({ namespace: 'default', resourceVersion: '0' })).items).toHaveLength(2)
  })

  const policyClients = async () => {
    const { kube } = await startCluster()
    const api = await javaScript(setup.before, 'kubeConfig.makeApiClient(NetworkingV1Api)', scope).run()
    return { api, policies: kube.resource('networking.k8s.io/v1', 'networkpolicies', { namespace: 'default' }) }
  }
  const policy = { name: 'web', namespace: 'default' }

  test('FreshRead keeps `from` in a NetworkPolicy that client-node read', async () => {
    const { api, policies } = await policyClients()
    const updated = await policies.update(await api.readNamespacedNetworkPolicy(policy))
    expect(updated.spec?.ingress).toEqual([{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }])
  })

  test('client-node drops `from` in a NetworkPolicy that FreshRead read', async () => {
    const { api, policies } = await policyClients()
    const { spec } = await policies.get('web')
    await api.replaceNamespacedNetworkPolicy({ ...policy, body: { metadata: policy, spec } })
    expect((await policies.get('web')).spec?.ingress).toEqual([{}])
  })
})

describe.skipIf(!kubectl)('kubectl', () => {
  for (const pair of pairs.filter(({ tool }) => tool === 'kubectl')) {
    test(`${pair.before} matches ${pair.after}`, ({ skip }) => {
      skip(!kubectlHasWebSockets && /^kubectl (exec|cp|port-forward)/.test(pair.before), 'needs kubectl 1.31 or later')
      return compare(pair, command(pair.before))
    })
  }
})

const row = (start: string): Runner => freshReadSide(pairs.find(({ before }) => before.startsWith(start))!)

test('the replacement of kubectl wait gives up after 30 seconds too', async () => {
  await startCluster()
  const waitForCondition = vi.fn()
  await row('kubectl wait').run({ waitForCondition })
  expect(waitForCondition.mock.lastCall?.[3]).toEqual({ timeoutMs: 30_000 })
})

test('an empty local directory is not taken for the root of the file system', async () => {
  await startCluster()
  const copyToPod = vi.fn()
  await expect(row('new Cp(kubeConfig).cpToPod').run({ localDir: '', copyToPod })).rejects.toThrow('ENOENT')
  expect(copyToPod).not.toHaveBeenCalled()
})

test('the replacement of kubectl delete -f waits for finalizers too', async () => {
  const { kube, server } = await startCluster()
  const widgets = kube.resource('example.com/v1', 'widgets', { namespace: 'default' })
  await widgets.create({ metadata: { name: 'applied', finalizers: ['example.com/keep'] } })
  let hasEnded = false
  const deleting = row('kubectl delete -f')
    .run()
    .then(() => (hasEnded = true))
  const verbs = () => server.journal.entries({ resource: 'widgets' }).map(({ verb }) => verb)
  await vi.waitUntil(() => hasEnded || /delete,.*get/.test(verbs().join()), { timeout: 10_000 })
  expect(hasEnded).toBe(false)
  await widgets.patch('applied', { metadata: { finalizers: null } })
  await deleting
})

test('each scenario belongs to a row', () => {
  const used = new Set(pairs.map(({ before }) => scenarios.find(({ row }) => row.test(before))))
  expect(scenarios.filter((scenario) => !used.has(scenario))).toEqual([])
})

test.each([
  ['a cell without code', '| kubectl | FreshRead |\n|-|-|\n| `kubectl get pods` | Use a list |', 'Use a list'],
  ['a missing cell', '| kubectl | FreshRead |\n|-|-|\n| `kubectl get pods` |', 'Start each cell with the code'],
  ['a table of another tool', '| Helm | FreshRead |\n|-|-|\n| `helm list` | `list()` |', 'Helm | FreshRead'],
  ['a third code block', '```ts\na\n```\n```ts\nb\n```\n```ts\nc\n```', 'Expected two code blocks'],
])('the guide must not have %s, which would not run', (_, markdown, message) => {
  expect(() => readGuide(markdown)).toThrow(message)
})
