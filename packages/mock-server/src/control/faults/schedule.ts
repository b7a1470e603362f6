/**
 * One entry of a fault schedule, such as `2 stale`: a fault or another action that occurs just before a request is served.
 * It is unrelated to Kubernetes Events and watch events.
 */
export interface Event {
  /** The request's number in the run, starting at 1. */
  readonly request: number
  /** A key of `faultPoints`, optionally followed by a variant. */
  readonly name: string
}

/** The events of a run, in order. */
export type Schedule = readonly Event[]

/** Splits an event's name into its kind and variant: `stale pods` has the kind `stale` and the variant `pods`. */
export function splitEvent({ name }: Event): { readonly kind: string; readonly variant: string } {
  const [kind = '', ...rest] = name.split(' ')
  return { kind, variant: rest.join(' ') }
}

/** The name of the actor that an event runs, if any. */
export function actorOf(event: Event): string | undefined {
  const { kind, variant } = splitEvent(event)
  return kind === 'other' || kind === 'idle' ? variant : undefined
}

/** Formats a schedule as `2 stale, 4 crash`. An empty schedule gives an empty string. */
export function printSchedule(schedule: Schedule): string {
  return schedule.map(({ request, name }) => `${request} ${name}`).join(', ')
}

const FORMAT_VERSION = '1'

/** Marks a printed schedule with its format version, for users to store: `v1: 2 stale, 4 crash`. */
export function withFormatVersion(text: string): string {
  return `v${FORMAT_VERSION}: ${text}`.trimEnd()
}

/** Parses a schedule; one without a format version is version 1. Throws a TypeError that names the invalid part. */
export function parseSchedule(stored: string): Schedule {
  const [marker = '', version = FORMAT_VERSION] = /^\s*v(\d+):/.exec(stored) ?? []
  if (version !== FORMAT_VERSION) {
    throw new TypeError(`Unsupported schedule format v${version} in '${stored}': upgrade @freshread/mock-server`)
  }
  const text = stored.slice(marker.length)
  if (text.trim() === '') return []
  return text.split(',').map((part) => {
    const [, request, name] = /^\s*([1-9]\d*) +(\S.*?)\s*$/.exec(part) ?? []
    if (request === undefined || name === undefined) {
      throw new TypeError(`Invalid schedule entry '${part}': expected a schedule such as '2 stale, 4 crash'`)
    }
    return { request: Number(request), name }
  })
}
