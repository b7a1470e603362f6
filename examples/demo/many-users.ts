import type { V1ConfigMap, V1ConfigMapList } from '@kubernetes/client-node'
import type { AxiosInstance } from 'axios'
import { STALL_MS, type Stage, createClients, duringStall } from './scene.ts'

const USERS = 20
const CACHED = '?resourceVersion=0'
const CONFIG_MAPS = '/api/v1/namespaces/shop/configmaps'

/** Lets many users list their own writes during a stall, and counts the lists that fall back to etcd. */
export async function showManyUsers(stage: Stage): Promise<void> {
  const { timeline } = stage
  timeline.heading(
    `${USERS} users each create a ConfigMap and list, during a stall of ${STALL_MS / 1000} s`,
    `${USERS} users in a stall`,
  )
  const { clients } = createClients(stage)
  for (const [name, http] of clients) {
    await duringStall(stage, () =>
      timeline.ask(name, `POST, then LIST configmaps${CACHED}`, () => runUsers(http), String),
    )
  }
}

async function runUsers(http: AxiosInstance): Promise<string> {
  const fallbacksBefore = await countFallbacks(http)
  const users = Array.from({ length: USERS }, async () => {
    const created = await http.post<V1ConfigMap>(CONFIG_MAPS, { metadata: { generateName: 'user-' } })
    const { data } = await http.get<V1ConfigMapList>(CONFIG_MAPS + CACHED)
    return data.items.some(({ metadata }) => metadata?.name === created.data.metadata?.name)
  })
  const stale = (await Promise.all(users)).filter((hasWrite) => !hasWrite).length
  return `${stale} stale, ${(await countFallbacks(http)) - fallbacksBefore} from etcd`
}

async function countFallbacks(http: AxiosInstance): Promise<number> {
  const { data } = await http.get<string>('/metrics')
  const parts = ['apiserver_watch_cache_consistent_read_total', 'fallback="true"', 'resource="configmaps"']
  const line = data.split('\n').find((each) => parts.every((part) => each.includes(part)))
  return Number(line?.split(' ').at(-1) ?? 0)
}
