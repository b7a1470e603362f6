import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Informer, KubeClient, findCondition } from '@freshread/client'
import { users } from '../../../test/support/real-server/users.ts'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { type AuditEvent, type RequestCounts, auditPolicyFor, countRequests } from './audit.ts'
import type { Command } from './contenders.ts'

const CRD = new URL('../../../examples/controller/website.yaml', import.meta.url)
/** The operator has a user of its own, so that the audit log can leave out this program's requests. */
const OPERATOR_TOKEN = 'jane'
const SEEDING_WORKERS = 10
const TIMEOUT_MS = 300_000
/** Lets the operator handle the events of its last writes, and its last retries. */
const SETTLE_MS = 1000
/** USER_HZ, the unit of the times in /proc. */
const TICKS_PER_SECOND = 100

interface Usage {
  readonly cpuSeconds: number
  readonly peakMebibytes: number
}

export interface Figures extends Usage, RequestCounts {
  /** From the start of the process until every Website is ready. */
  readonly convergeSeconds: number
}

/** Runs an operator against a new kube-apiserver that holds `objects` Websites. Its log goes to `folder`. */
export async function measure(command: Command, objects: number, folder: string): Promise<Figures> {
  const server = new RealServer({ auditPolicy: auditPolicyFor(users[OPERATOR_TOKEN]!.username) })
  const admin = new KubeClient({ baseURL: server.base })
  const websites = new Informer(admin.resource('example.com/v1', 'websites'))
  let operator: ChildProcess | undefined
  try {
    await server.start()
    await createWebsites(admin, objects)
    const ready = new Set<string | undefined>()
    websites.on('update', (website) => {
      if (findCondition(website, 'Ready')?.status === 'True') ready.add(website.metadata?.name)
    })
    await websites.start().whenSynced()

    const startedAt = performance.now()
    operator = startOperator(command, server, folder)
    for (; ready.size < objects; await sleep(20)) {
      if (!isRunning(operator) || performance.now() - startedAt > TIMEOUT_MS) {
        throw new Error(`Only ${ready.size} of ${objects} Websites became ready; see operator.log in ${folder}`)
      }
    }
    const convergeSeconds = (performance.now() - startedAt) / 1000
    await sleep(SETTLE_MS)
    const usage = usageOf(operator)
    const counts = countRequests((await server.audit()) as AuditEvent[])
    // The server rejects a duplicate with a fixed name, but stores one with a generated name.
    const duplicates = counts.duplicates + (await countSurplusChildren(admin, objects))
    return { ...usage, convergeSeconds, ...counts, duplicates }
  } finally {
    websites.stop()
    if (operator && isRunning(operator)) {
      operator.kill()
      await once(operator, 'exit')
    }
    await server.stop()
  }
}

async function createWebsites(admin: KubeClient, objects: number): Promise<void> {
  await admin.apply(readFileSync(CRD, 'utf8'), { fieldManager: 'benchmark' })
  const websites = admin.resource('example.com/v1', 'websites', { namespace: 'default' })
  const names = Array.from({ length: objects }, (_, index) => `site-${index}`).values()
  const work = async (): Promise<void> => {
    for (const name of names) await websites.create({ metadata: { name }, spec: { image: 'web:1' } })
  }
  await Promise.all(Array.from({ length: SEEDING_WORKERS }, work))
}

function startOperator([program, ...args]: Command, server: RealServer, folder: string): ChildProcess {
  const name = 'benchmark'
  const config = {
    'current-context': name,
    clusters: [{ name, cluster: { server: server.secureBase, 'insecure-skip-tls-verify': true } }],
    users: [{ name, user: { token: OPERATOR_TOKEN } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace: 'default' } }],
  }
  const KUBECONFIG = join(folder, 'kubeconfig')
  writeFileSync(KUBECONFIG, JSON.stringify(config))
  const log = openSync(join(folder, 'operator.log'), 'w')
  // The operator inherits no environment variables, so NODE_OPTIONS, GOGC and the like have their defaults.
  const operator = spawn(program, args, { env: { KUBECONFIG, HOME: folder }, stdio: ['ignore', log, log] })
  closeSync(log)
  return operator
}

function isRunning({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode === null && signalCode === null
}

/** The kernel's totals for all threads, since the process started. */
function usageOf({ pid }: ChildProcess): Usage {
  const [userTicks, systemTicks] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15)
  const peakKibibytes = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]
  return {
    cpuSeconds: (Number(userTicks) + Number(systemTicks)) / TICKS_PER_SECOND,
    peakMebibytes: Number(peakKibibytes) / 1024,
  }
}

/** Counts the duplicate ConfigMaps. Throws if a Website has no ConfigMap. */
async function countSurplusChildren(admin: KubeClient, objects: number): Promise<number> {
  const { items } = await admin.resource('v1', 'configmaps', { namespace: 'default' }).list().all()
  const owners = items
    .flatMap(({ metadata }) => metadata?.ownerReferences ?? [])
    .filter(({ kind }) => kind === 'Website')
  const parents = new Set(owners.map(({ uid }) => uid)).size
  if (parents !== objects) throw new Error(`Expected ${objects} Websites to own a ConfigMap, found ${parents}`)
  return owners.length - objects
}
