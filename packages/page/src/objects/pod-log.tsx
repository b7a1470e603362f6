import type { Pod } from '@freshread/client/types'
import { systemClock } from '@freshread/core'
import { messageOf, pause } from '@freshread/core/apiserver'
import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { containerNames } from '../../../client/src/workloads/default-container.ts'
import { isUnstarted } from '../../../client/src/workloads/status/container-status.ts'
import { podProblem } from '../../../client/src/workloads/status/pod-problem.ts'
import { usePage } from '../page.ts'
import type { Named } from './resources.ts'
import { lastExitCode, suspectContainer } from './suspect-container.ts'

const TAIL_LINES = 1000
const POLL_MS = 1000
/** A terminal's escape sequences: colours and cursor moves (CSI), titles and links (OSC), and the short ones. */
// oxlint-disable-next-line no-control-regex -- these sequences consist of control characters
const ESCAPES = /\u001B(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001B\n]*(?:\u0007|\u001B\\)|[ -/]*[0-~])/g

interface Log {
  readonly text?: string
  readonly error?: string
  /** The state of a pod whose container has not started, and so has no log. */
  readonly obstacle?: string
}

/** The end of a container's log. Polling follows restarts, and holds none of the browser's six connections. */
export function PodLog({ pod: { namespace, name } }: { readonly pod: Named }): JSX.Element {
  const { cluster } = usePage()
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}`
  const pod = useSignal<Pod | undefined>(undefined)
  const selected = useSignal<string | undefined>(undefined)
  const previous = useSignal(false)
  const log = useSignal<Log>({})
  const view = useRef<HTMLPreElement>(null)
  /** Whether the user has scrolled up. New lines would then move the text, because as many old ones are cut. */
  const isPaused = useSignal(false)

  const shownContainer = (): string | undefined => selected.value ?? (pod.value && suspectContainer(pod.value))
  const read = async (signal: AbortSignal): Promise<Log> => {
    pod.value = (await (await cluster.unseen(path, { signal })).json()) as Pod
    if (isUnstarted(pod.value, shownContainer())) return { obstacle: podProblem(pod.value).text }
    const query = new URLSearchParams({
      container: shownContainer() ?? '',
      previous: String(previous.value),
      // The extra line shows whether the log is longer.
      tailLines: String(TAIL_LINES + 1),
    })
    const text = await (await cluster.unseen(`${path}/log?${query}`, { signal })).text()
    return { text: text.replaceAll(ESCAPES, '') }
  }
  const poll = async (signal: AbortSignal): Promise<void> => {
    while (!signal.aborted) {
      const result = isPaused.value
        ? log.value
        : await read(signal).catch((error: unknown) => ({ error: messageOf(error) }))
      if (signal.aborted) return
      if (!isPaused.value) log.value = result
      await pause(systemClock, POLL_MS, signal)
    }
  }
  useEffect(() => {
    const closed = new AbortController()
    isPaused.value = false
    view.current?.scrollTo(0, 0)
    void poll(closed.signal)
    return () => closed.abort()
  }, [path, selected.value, previous.value])

  const { text, error, obstacle } = log.value
  const lines = text?.split(/(?<=\n)/) ?? []
  const container = shownContainer()
  const exitCode = pod.value && lastExitCode(pod.value, container)
  return (
    <>
      <div class="views">
        <select
          aria-label="Container"
          value={container}
          onChange={(event) => (selected.value = event.currentTarget.value)}
        >
          {(pod.value ? containerNames(pod.value) : []).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <label>
          <input type="checkbox" onChange={(event) => (previous.value = event.currentTarget.checked)} /> Previous
        </label>
      </div>
      {exitCode !== undefined && <p>This container last exited with code {exitCode}.</p>}
      {error && <p class="bad">{error}</p>}
      {obstacle && <p>This container has not started, so it has no log. The pod's state: {obstacle}</p>}
      {text === '' && <p class="weak">The container wrote nothing to its log.</p>}
      {lines.length > TAIL_LINES && (
        <p class="notice">
          This log is cut to its last {TAIL_LINES.toLocaleString('en')} lines. <code>kubectl logs</code> shows the
          earlier ones.
        </p>
      )}
      {text && (
        <pre
          ref={view}
          class="log"
          role="log"
          aria-label="Log"
          tabIndex={0}
          // The column is reversed, so its end is at 0.
          onScroll={({ currentTarget }) => (isPaused.value = currentTarget.scrollTop < -1)}
        >
          {lines.slice(-TAIL_LINES).join('')}
        </pre>
      )}
      {text && <p class="weak">{isPaused.value ? 'Paused. Scroll to the end for new lines.' : 'Following the log.'}</p>}
    </>
  )
}
