import type { JournalEntry } from '@freshread/mock-server'
import { useSignal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { usePage } from '../page.ts'
import { isRead, SERVED, servedOf, statusOf, waitLabel } from '../served.ts'
import { readable, type RecordedBody } from './body.ts'
import { clockTime, duration } from '../ui/format.ts'

interface Message {
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly body?: RecordedBody
  /** The body, formatted for display. */
  readonly text?: string
}

interface Messages {
  readonly request: Message
  readonly response: Message
}

/** Shows one request's details: how it was served, its headers and bodies, and its retries. */
export function Exchange({
  entry,
  onClose,
}: {
  readonly entry: JournalEntry
  readonly onClose: () => void
}): JSX.Element {
  const { cluster } = usePage()
  const messages = useSignal<Messages | string | undefined>(undefined)
  const isComplete = entry.status !== 0
  useEffect(() => {
    let isCurrent = true
    messages.value = undefined
    if (isComplete) {
      loadMessages(() => cluster.ask<Messages>(`exchange?id=${entry.id}`)).then(
        (found) => isCurrent && (messages.value = found),
        (error: Error) => isCurrent && (messages.value = error.message),
      )
    }
    return () => void (isCurrent = false)
  }, [entry.id, isComplete])
  const { value } = messages
  return (
    <article class="exchange" aria-label={`Request ${entry.id}`}>
      <header>
        <h2>
          {entry.method} <span class={entry.status >= 400 ? 'bad' : ''}>{statusOf(entry) || 'pending'}</span>
        </h2>
        <button type="button" aria-label="Close the request" onClick={onClose}>
          ×
        </button>
      </header>
      <code class="url">{entry.url}</code>
      <Facts entry={entry} />
      <Attempts entry={entry} />
      {typeof value === 'string' && <p class="weak">{value}</p>}
      {typeof value === 'object' && (
        <>
          <p>
            <b>Server-Timing</b> <code>{value.response.headers['server-timing'] ?? 'none'}</code>
          </p>
          <MessageView title="Request" message={value.request} />
          <MessageView title="Response" message={value.response} />
        </>
      )}
    </article>
  )
}

async function loadMessages(ask: () => Promise<Messages>): Promise<Messages> {
  const { request, response } = await ask()
  const withText = async (message: Message): Promise<Message> =>
    message.body === undefined ? message : { ...message, text: await readable(message.body, message.headers) }
  return { request: await withText(request), response: await withText(response) }
}

function Facts({ entry }: { readonly entry: JournalEntry }): JSX.Element {
  const served = servedOf(entry)
  const facts: readonly (readonly [string, ComponentChildren])[] = [
    ['received', clockTime(entry.time)],
    ['duration', entry.status !== 0 && duration(entry.durationMs)],
    ['served', isRead(entry) && served !== 'pending' && SERVED[served][1]],
    ['waited', waitLabel(entry)],
    ['requested', entry.resourceVersion && `version ${entry.resourceVersion} ${entry.resourceVersionMatch ?? ''}`],
    ['returned', entry.givenResourceVersion && `version ${entry.givenResourceVersion}`],
    ['client', entry.userAgent],
  ]
  return (
    <dl class="about">
      {facts.map(
        ([name, value]) =>
          value && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  )
}

/** Lists all attempts of a request that the client retried. */
function Attempts({ entry }: { readonly entry: JournalEntry }): JSX.Element | null {
  const { live, request } = usePage()
  const tries = attemptsOf(entry, live.journal.value)
  if (tries.length < 2) return null
  return (
    <section>
      <h3>Attempts</h3>
      <ol class="tries">
        {tries.map((each) => (
          <li key={each.id}>
            <button type="button" aria-current={each.id === entry.id} onClick={() => (request.value = each)}>
              {clockTime(each.time)} · {statusOf(each) || 'pending'} · {duration(each.durationMs)}
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}

/** Finds the attempts of `entry`: identical requests from the same client, up to the first that got neither 429 nor 504. */
export function attemptsOf(entry: JournalEntry, journal: readonly JournalEntry[]): readonly JournalEntry[] {
  const isSame = ({ method, url, userAgent }: JournalEntry): boolean =>
    method === entry.method && url === entry.url && userAgent === entry.userAgent
  const isLate = ({ status }: JournalEntry): boolean => status === 504 || status === 429
  const same = journal.filter(isSame)
  const index = same.findIndex(({ id }) => id === entry.id)
  let first = index
  while (first > 0 && isLate(same[first - 1]!)) first--
  let last = index
  while (last >= 0 && last < same.length - 1 && isLate(same[last]!)) last++
  return same.slice(first, last + 1)
}

function MessageView({ title, message }: { readonly title: string; readonly message: Message }): JSX.Element {
  const { headers, body, text = '' } = message
  const entries = Object.entries(headers)
  return (
    <section>
      <h3>
        {title}
        {body !== undefined && <span class="weak"> {body.size.toLocaleString('en')} bytes</span>}
      </h3>
      <details>
        <summary>{entries.length} headers</summary>
        <dl class="headers">
          {entries.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{[value].flat().join('\n')}</dd>
            </div>
          ))}
        </dl>
      </details>
      {text !== '' && (
        <pre tabIndex={0} role="region" aria-label={`Body of the ${title.toLowerCase()}`}>
          {text}
        </pre>
      )}
    </section>
  )
}
