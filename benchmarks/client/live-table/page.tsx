import { KubeCache, KubeClient, type KubeObject } from '@freshread/client'
import { useLiveList } from '@freshread/client/react'
import { liveListQuery } from '@freshread/client/tanstack-query'
import { QueryClient, useQuery } from '@tanstack/react-query'
import { memo } from 'react'
import { createRoot } from 'react-dom/client'
import * as followed from './followed.ts'
import { PodFeed } from './pod-feed.ts'

const parameters = new URLSearchParams(location.search)
const feed = new PodFeed(Number(parameters.get('pods')))
const options = { baseURL: location.origin, fetch: feed.fetch }
const queryClient = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } })
const view = new KubeCache().of(new KubeClient(options).resource('v1', 'pods'))

const sources: Record<string, () => () => readonly KubeObject[] | undefined> = {
  useLiveList: () => () => useLiveList(view).items,
  liveListQuery: () => () => useQuery(liveListQuery(queryClient, view), queryClient).data,
  followInformer() {
    const pods = new followed.KubeClient(options).resource('v1', 'pods')
    followed.followInformer(queryClient, new followed.Informer(pods).start())
    return () => useQuery(followed.listQuery(pods), queryClient).data?.items
  },
}
const usePods = sources[parameters.get('source')!]!()

let frame = 0
requestAnimationFrame(function count() {
  frame++
  requestAnimationFrame(count)
})
let rowRenders = 0
/** The frame of each render of the table, and of each update of a query. */
const tableRenders: number[] = []
const queryUpdates: number[] = []
queryClient.getQueryCache().subscribe(({ type }) => type === 'updated' && queryUpdates.push(frame))

const Row = memo(({ pod: { metadata } }: { pod: KubeObject }) => {
  rowRenders++
  return (
    <tr>
      <td>{metadata?.name}</td>
      <td>{metadata?.resourceVersion}</td>
    </tr>
  )
})

function Rows() {
  tableRenders.push(frame)
  return usePods()?.map((pod) => <Row key={pod.metadata?.uid} pod={pod} />)
}

function mostPerFrame(frames: readonly number[]): number {
  return Math.max(0, ...Array.from(Map.groupBy(frames, Number).values(), ({ length }) => length))
}

async function measure(events: number): Promise<object> {
  rowRenders = tableRenders.length = queryUpdates.length = 0
  await feed.send(events)
  for (let remaining = 5; remaining > 0; remaining--) await new Promise(requestAnimationFrame)
  return {
    'most list updates in a frame': Math.max(mostPerFrame(tableRenders), mostPerFrame(queryUpdates)),
    'table renders': tableRenders.length,
    'row renders': rowRenders,
  }
}

Object.assign(globalThis, { measure })
createRoot(document.querySelector('tbody')!).render(<Rows />)
