// Sends 500 creates at once to a small priority level of a real kube-apiserver. Arguments select clients by their titles.
import { execFileSync } from 'node:child_process'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import type { Target } from '../../../test/consistency/restarts/clients.ts'
import { CONTENDERS, type Contender } from '../../../test/consistency/restarts/contenders.ts'
import { call } from '../../../test/consistency/restarts/workload.ts'

const CALLS = 500
const PRIORITY_LEVEL = `
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: small }
spec:
  type: Limited
  limited: { nominalConcurrencyShares: 1, borrowingLimitPercent: 0, limitResponse: { type: Reject } }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: small }
spec:
  priorityLevelConfiguration: { name: small }
  matchingPrecedence: 500
  rules:
    - subjects: [{ kind: User, user: { name: jane } }]
      resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] }]
`

interface Counts {
  readonly failures: number
  readonly requests: number
}

using folder = mkdtempDisposableSync(join(tmpdir(), 'freshread-burst-'))
const bursts = new Map<string, (target: Target) => Promise<Counts> | Counts>()
for (const [title, create] of Object.entries(CONTENDERS)) bursts.set(title, (target) => burstInNode(create(target)))
bursts.set('client-go', (target) => burstInGo(target, 0))
bursts.set('client-go, no rate limiter', (target) => burstInGo(target, -1))

const titles = process.argv.length > 2 ? process.argv.slice(2) : [...bursts.keys()]
const unknown = titles.find((title) => !bursts.has(title))
if (unknown) throw new TypeError(`Unknown client "${unknown}"; expected one of: ${[...bursts.keys()].join('; ')}`)
const binary = join(folder.path, 'burst')
execFileSync('go', ['build', '-o', binary, './burst'], {
  cwd: join(import.meta.dirname, '../operator/go'),
  stdio: 'inherit',
})

const server = new RealServer()
try {
  for (const title of titles) {
    // The server's Retry-After grows with its recent rejections, so each client gets a new server.
    await server.start()
    const admin = new KubeClient({ baseURL: server.base })
    await admin.apply(PRIORITY_LEVEL)
    await sleep(2000)
    const startedAt = performance.now()
    const counts = await bursts.get(title)!({ url: server.secureBase, token: 'jane' })
    const seconds = Math.round((performance.now() - startedAt) / 100) / 10
    const { items } = await admin.resource('v1', 'configmaps', { namespace: 'default' }).list().all()
    const duplicates = items.length - new Set(items.map(({ data }) => data?.['id'])).size
    console.log(title, { ...counts, duplicates, seconds })
  }
} finally {
  await server.stop()
}

async function burstInNode({ client, requests }: Contender): Promise<Counts> {
  const results = await Promise.all(Array.from({ length: CALLS }, (_, id) => call(client, 'create', String(id))))
  return { failures: results.filter(({ error }) => error).length, requests: requests() }
}

function burstInGo({ url, token }: Target, qps: number): Counts {
  const flags = [`-server=${url}`, `-token=${token}`, `-calls=${CALLS}`, `-qps=${qps}`]
  return JSON.parse(execFileSync(binary, flags, { encoding: 'utf8', stdio: 'pipe' })) as Counts
}
