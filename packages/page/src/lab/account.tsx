import { Fragment, type JSX } from 'preact'
import { waitLabel } from '../served.ts'
import { duration } from '../ui/format.ts'
import type { Account, Accounts, Said, Sent, Side } from './run.ts'

const TITLES: Readonly<Record<Side, string>> = { plain: 'Plain', session: 'Through a FreshRead session' }

/** Milliseconds that the lines of a side took, or have taken so far. */
const elapsed = ({ start = Infinity, end = performance.now() - start }: Account): number => end

/** What one side did and got, on a scale that both have in common. */
export function AccountOf({
  side,
  accounts,
}: {
  readonly side: Side
  readonly accounts: Accounts | undefined
}): JSX.Element {
  const account = accounts?.[side]
  const longest = Math.max(100, ...Object.values(accounts ?? {}).map(elapsed))
  return (
    <section aria-label={TITLES[side]}>
      <h2>
        {TITLES[side]}
        {account?.end !== undefined && <span class="weak"> {duration(account.end)}</span>}
      </h2>
      {account === undefined ? (
        <p class="weak">Run the code to see its requests and output.</p>
      ) : (
        <ol>
          {account.events.map((event, index) =>
            event.kind === 'said' ? (
              <Line key={index} said={event} />
            ) : (
              <Request key={index} sent={event} longest={longest} now={elapsed(account)} />
            ),
          )}
        </ol>
      )}
    </section>
  )
}

function Line({ said: { at, text, isError } }: { readonly said: Said }): JSX.Element {
  return (
    <li class={isError ? 'said is-error' : 'said'}>
      <span class="at">{duration(at)}</span>
      <span>{isError ? `error: ${text}` : text}</span>
    </li>
  )
}

/** `cache, wait;dur=1322` as people say it. */
const wordsOf = (timing: string): string =>
  timing.replace(/(, )?\bwait;dur=([\d.]+)/, (_, separator = '', waitedMs) => {
    const wait = waitLabel({ waitedMs: Number(waitedMs) })
    return wait === undefined ? '' : `${separator}waited ${wait}`
  })

/** A request, and the time it took as a bar. */
function Request({
  sent: { at, end, method, path, status, served, isReplica },
  longest,
  now,
}: {
  readonly sent: Sent
  readonly longest: number
  readonly now: number
}): JSX.Element {
  const percent = (ms: number): string => `${((ms / longest) * 100).toFixed(2)}%`
  const look = status === undefined ? 'pending' : status < 400 ? 'good' : 'bad'
  return (
    <li class="sent">
      <span class="at">{duration(at)}</span>
      <code>
        {method}{' '}
        {path.split(/(?<=[?&])/).map((part) => (
          <Fragment key={part}>
            {part}
            <wbr />
          </Fragment>
        ))}
      </code>
      <span class={`answer ${look}`}>
        {status ?? (end === undefined ? 'pending' : 'no response')}
        {served !== undefined && <span class="weak"> {wordsOf(served)}</span>}
        {isReplica && <span class="weak"> (replica)</span>}
      </span>
      <span class="bar" aria-hidden="true">
        <i class={look} style={{ insetInlineStart: percent(at), inlineSize: percent((end ?? now) - at) }} />
      </span>
    </li>
  )
}
