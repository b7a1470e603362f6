import { useSignal } from '@preact/signals'
import type { ComponentType, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { usePage } from './page.ts'

type Load = () => Promise<ComponentType>

const loaded = new Map<Load, ComponentType>()

/** Downloads a panel's component and shows it. During an outage, the download waits for the server. */
export function LazyPanel({ load }: { readonly load: Load }): JSX.Element | null {
  const { cluster, live } = usePage()
  const Content = useSignal(loaded.get(load))
  const problem = useSignal<string | undefined>(undefined)
  const isConnected = live.isConnected.value
  useEffect(() => {
    if (Content.value) return
    const download = async (): Promise<void> => {
      // A browser may remember a failed import until the page is reloaded, so first check that the server responds.
      await cluster.connect()
      loaded.set(load, await load())
      Content.value = loaded.get(load)
    }
    problem.value = undefined
    download().catch((error: Error) => (problem.value = error.message))
  }, [isConnected])
  if (Content.value) return <Content.value />
  if (problem.value === undefined) return null
  return (
    <p class="notice" role="alert">
      {isConnected ? (
        <>
          This tab could not be loaded. {problem.value}{' '}
          <button type="button" onClick={() => location.reload()}>
            Reload the page
          </button>
        </>
      ) : (
        'This tab will load when the server is back.'
      )}
    </p>
  )
}
