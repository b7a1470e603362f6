import type { ThrottleOptions } from '@freshread/mock-server'
import { signal, useSignal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { usePage } from '../page.ts'
import { SAMPLES_SKIP_FAULTS } from '../sample-requests.ts'
import { ActiveFaults } from './active-faults.tsx'
import { removeOlderThrottles } from './older-throttles.ts'
import { dropOutcome, failureOutcome, latencyOutcome, throttleOutcome, type Match, type Outcome } from './outcome.ts'
import { useActiveFaults } from './use-active-faults.ts'

const STATUSES = [
  [500, 'Internal Server Error'],
  [503, 'Service Unavailable'],
  [429, 'Too Many Requests'],
  [504, 'Gateway Timeout'],
  [409, 'Conflict'],
  [410, 'Gone'],
  [403, 'Forbidden'],
  [401, 'Unauthorized'],
] as const

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete']

/** A new option of the throttle must get a field in the form, or be excluded here. */
type ThrottleForm = Record<Exclude<keyof ThrottleOptions, 'retryAfterSeconds'>, unknown>

// Outside the component, so that it outlives a change of tab.
const outcome = signal<Outcome | undefined>(undefined)

/** Injects errors, latency, throttling and lost connections. */
export function Faults(): JSX.Element {
  const { cluster, run } = usePage()
  const chosenStatus = useSignal('')
  const submit = (action: () => Promise<Outcome>): void => {
    outcome.value = undefined
    void run(async () => (outcome.value = await action()))
  }
  const apply = (operation: string, args: Readonly<Record<string, unknown>>, then: Outcome): void =>
    submit(() => cluster.control(operation, args).then(() => then))
  return (
    <div class="panel faults">
      <FaultForm
        title="Fail requests"
        button="Fail"
        onApply={({ times, status, retryAfterSeconds }, match) => {
          const fault = { status, times, ...(retryAfterSeconds && { retryAfterSeconds }), match }
          apply('failNext', fault, failureOutcome(Number(status), match))
        }}
      >
        <label>
          Status
          <select name="status" onChange={(event) => (chosenStatus.value = event.currentTarget.value)}>
            {STATUSES.map(([code, name]) => (
              <option key={code} value={code}>
                {code} {name}
              </option>
            ))}
          </select>
        </label>
        <label>
          Times
          <input name="times" type="number" min={1} defaultValue="1" required />
        </label>
        <label>
          Retry-After
          <input
            name="retryAfterSeconds"
            type="number"
            min={0}
            title="0 omits the header"
            // The server's default.
            placeholder={chosenStatus.value === '429' ? '1' : 'none'}
          />
          s
        </label>
      </FaultForm>
      <FaultForm
        title="Add latency"
        button="Delay"
        onApply={({ ms }, match) => apply('latency', { ms, match }, latencyOutcome(match))}
      >
        <label>
          By
          <input name="ms" type="number" min={0} defaultValue="500" required />
          ms
        </label>
      </FaultForm>
      <FaultForm
        title="Throttle requests"
        button="Throttle"
        onApply={({ concurrency, serviceMs }, match) =>
          submit(async () => {
            await cluster.control('throttle', { concurrency, serviceMs, match } satisfies ThrottleForm)
            await removeOlderThrottles(cluster, match)
            return throttleOutcome(match)
          })
        }
      >
        <label>
          Seats
          <input name="concurrency" type="number" min={0} defaultValue="5" required />
        </label>
        <label>
          Service time
          <input name="serviceMs" type="number" min={0} defaultValue="50" required />
          ms
        </label>
      </FaultForm>
      <FaultForm
        title="Drop watches"
        button="Drop"
        hasVerb={false}
        onApply={({ ending, resource }) =>
          submit(async () => {
            const options = { clean: ending === 'clean', expired: ending === 'expired', resource }
            return dropOutcome(await cluster.control<number>('dashboard/dropWatches', options), options)
          })
        }
      >
        <label>
          Like
          <select name="ending">
            <option value="">a lost connection</option>
            <option value="clean">a timeout</option>
            <option value="expired">an expired version (410)</option>
          </select>
        </label>
      </FaultForm>
      <ActiveFaults onRemove={(id) => apply(`dashboard/faults/${id}/remove`, {}, () => 'Fault removed.')} />
      <p class="said">
        <button
          type="button"
          onClick={() => apply('clearFaults', {}, (active) => (active.length === 0 ? 'Faults cleared.' : ''))}
        >
          Clear faults
        </button>
        <span role="status">{outcome.value && <OutcomeText outcome={outcome.value} />}</span>
      </p>
      {SAMPLES_SKIP_FAULTS && (
        <p class="weak">
          Sample requests are exempt from failures, latency and throttles. Send requests with your own client to see
          them.
        </p>
      )}
    </div>
  )
}

/** Loads the faults again for each outcome, because a list from before the submission would lack its fault. */
function OutcomeText({ outcome }: { readonly outcome: Outcome }): JSX.Element {
  const { value: active } = useActiveFaults(outcome)
  return <>{active && outcome(active)}</>
}

/** Splits a cache's name, such as `deployments.apps`, into the fields of a match. The core group's name is empty. */
function matchOf({ verb, resource: name }: Match): Match {
  const [resource, ...group] = name?.split('.') ?? []
  return { ...(verb && { verb }), ...(resource && { resource, group: group.join('.') }) }
}

/** A form for one kind of fault and the requests that it matches. Empty fields are omitted. */
function FaultForm({
  title,
  button,
  hasVerb = true,
  onApply,
  children,
}: {
  readonly title: string
  readonly button: string
  readonly hasVerb?: boolean
  readonly onApply: (fields: Readonly<Record<string, string>>, match: Match) => void
  readonly children: ComponentChildren
}): JSX.Element {
  const { live } = usePage()
  return (
    <form
      aria-label={title}
      onSubmit={(event) => {
        event.preventDefault()
        const fields = [...new FormData(event.currentTarget)].map(([name, value]) => [name, value as string] as const)
        const filled = Object.fromEntries(fields.filter(([, value]) => value !== ''))
        onApply(filled, matchOf(filled))
      }}
    >
      <h2>{title}</h2>
      <div class="fields">{children}</div>
      {hasVerb && (
        <label>
          Verb
          <select name="verb">
            <option value="">any</option>
            {VERBS.map((verb) => (
              <option key={verb}>{verb}</option>
            ))}
          </select>
        </label>
      )}
      <label class="resource">
        Resource
        <select name="resource" aria-label="Resource">
          <option value="">any</option>
          {live.resources.value.map(({ resource }) => (
            <option key={resource}>{resource}</option>
          ))}
        </select>
      </label>
      <button type="submit">{button}</button>
    </form>
  )
}
