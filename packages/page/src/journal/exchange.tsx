import type { ReportedEntry } from '@freshread/mock-server'
import type { ComponentChildren, JSX } from 'preact'
import { usePage } from '../page.ts'
import { hasFailed, isRead, statusOf, waitLabel } from '../served.ts'
import { Attempts } from './attempts.tsx'
import { keptBytes, readable, type RecordedBody } from './body.ts'
import { explanationOf, lagOf } from './explanation.ts'
import { clockTime, duration } from '../ui/format.ts'
import { useReloaded } from '../ui/use-reloaded.ts'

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
  readonly entry: ReportedEntry
  readonly onClose: () => void
}): JSX.Element {
  const { cluster } = usePage()
  const isComplete = entry.status !== 0
  const { isOpen } = entry.details
  const { value, error } = useReloaded(
    async () => (isComplete ? loadMessages(() => cluster.ask<Messages>(`exchange?id=${entry.id}`)) : undefined),
    [entry.id, isComplete, isOpen],
    isOpen ? 'each-second' : 'once',
  )
  return (
    <article class="exchange" aria-label={`Request ${entry.id}`}>
      <header>
        <h2>
          {entry.method} <span class={hasFailed(entry) ? 'bad' : ''}>{statusOf(entry) || 'pending'}</span>
        </h2>
        <button type="button" aria-label="Close the request" onClick={onClose}>
          ×
        </button>
      </header>
      <code class="url">{entry.url}</code>
      <Facts entry={entry} />
      <Attempts entry={entry} />
      {error && <p class="weak">{error}</p>}
      {value && (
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

function Facts({ entry }: { readonly entry: ReportedEntry }): JSX.Element {
  const facts: readonly (readonly [string, ComponentChildren])[] = [
    ['received', clockTime(entry.time)],
    ['duration', entry.status !== 0 && duration(entry.durationMs)],
    ['outcome', explanationOf(entry)],
    ['stream', entry.details.isOpen !== undefined && (entry.details.isOpen ? 'open' : 'ended')],
    ['cache', isRead(entry) && lagOf(entry)],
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

function MessageView({ title, message }: { readonly title: string; readonly message: Message }): JSX.Element {
  const { headers, body, text = '' } = message
  const entries = Object.entries(headers)
  const kept = body === undefined ? 0 : keptBytes(body)
  return (
    <section>
      <h3>
        {title}
        {body !== undefined && <span class="weak"> {body.size.toLocaleString('en')} bytes</span>}
      </h3>
      <details>
        <summary>{entries.length === 1 ? '1 header' : `${entries.length} headers`}</summary>
        <dl class="headers">
          {entries.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{[value].flat().join('\n')}</dd>
            </div>
          ))}
        </dl>
      </details>
      {body !== undefined && kept < body.size && (
        <p class="notice">
          This body is cut. The journal keeps only the first {kept.toLocaleString('en')} of its{' '}
          {body.size.toLocaleString('en')} bytes.
        </p>
      )}
      {text !== '' && (
        <pre tabIndex={0} role="region" aria-label={`Body of the ${title.toLowerCase()}`}>
          {text}
        </pre>
      )}
    </section>
  )
}
