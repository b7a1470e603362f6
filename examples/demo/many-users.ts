import { attachFreshRead, FreshReadSession } from '@freshread/client/axios'
import { type Clock, delay } from '@freshread/core'
import type { KubeServer } from '@freshread/mock-server'
import axios, { type AxiosInstance } from 'axios'
import type { Timeline } from './timeline.ts'

const USERS = 20
const STALL_MS = 4500

/** Lets many users list their own writes during a stall, and counts the lists that fall back to etcd. */
export async function showManyUsers(
  { control }: Pick<KubeServer, 'control'>,
  baseURL: string,
  clock: Clock,
  timeline: Timeline,
): Promise<void> {
  timeline.heading(`${USERS} users of one client each list their own write during a stall`)
  const plain = axios.create({ baseURL })
  const fresh = axios.create({ baseURL })
  attachFreshRead(fresh, new FreshReadSession({ clock, resilient: true, fallback: 'wait' }))

  control.freeze()
  timeline.event('control', `freeze: the watch caches stop for ${STALL_MS / 1000} s`)
  // Each client has its own resource, because the server counts the fallbacks by resource.
  await Promise.all([
    timeline.ask('axios', 'POST and LIST secrets (consistent)', () => runUsers(plain, 'secrets', ''), String),
    timeline.ask(
      'FreshRead',
      'POST and LIST configmaps?resourceVersion=0',
      () => runUsers(fresh, 'configmaps', '?resourceVersion=0'),
      String,
    ),
    delay(clock, STALL_MS).then(() => control.thaw()),
  ])
}

async function runUsers(http: AxiosInstance, resource: string, query: string): Promise<string> {
  const path = `/api/v1/namespaces/shop/${resource}`
  const users = Array.from({ length: USERS }, async (_, index) => {
    const name = `user-${index}`
    await http.post(path, { metadata: { name } })
    const { data } = await http.get<{ items: { metadata: { name: string } }[] }>(path + query)
    return data.items.some(({ metadata }) => metadata.name === name)
  })
  const fresh = (await Promise.all(users)).filter(Boolean).length
  return `${fresh} fresh lists, ${await countFallbacks(http, resource)} fallbacks to etcd`
}

async function countFallbacks(http: AxiosInstance, resource: string): Promise<number> {
  const { data } = await http.get<string>('/metrics')
  const parts = ['apiserver_watch_cache_consistent_read_total', 'fallback="true"', `resource="${resource}"`]
  const line = data.split('\n').find((each) => parts.every((part) => each.includes(part)))
  return Number(line?.split(' ').at(-1) ?? 0)
}
