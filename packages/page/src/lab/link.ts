import { CLIENT_VARIABLES, SCENARIOS, type Client, type Experiment } from './scenarios.ts'

/** The lab's current experiment, and the scenario that it is based on. */
export interface Shown extends Experiment {
  readonly scenario: string
  /** Why the link could not be opened. */
  readonly linkError?: string | undefined
}

/** Links without a format version are version 1. */
const FORMAT_VERSION = '1'
const DAMAGED = 'This link is cut off or damaged, so parts of it are replaced with defaults. Copy the whole link again.'

/** Returns a scenario's unmodified experiment for a client. */
export function shownOf(scenario: string, client: Client): Shown {
  const { code, meanwhile, schedule = '', hasReplicas = false } = SCENARIOS[scenario]!
  return { scenario, client, code: code[client], meanwhile, schedule, hasReplicas }
}

/** Whether the experiment differs from its scenario. */
export function isChanged(shown: Shown): boolean {
  return differs(shown, shownOf(shown.scenario, shown.client))
}

/** Whether two experiments differ in a part that the user can edit. */
export function differs(a: Experiment, b: Experiment): boolean {
  return a.code !== b.code || a.meanwhile !== b.meanwhile || a.schedule !== b.schedule
}

/** Encodes the scenario, the client and any edits as the part of the URL after `#lab`. */
export function toLink(shown: Shown): string {
  const { scenario, client, code, meanwhile, schedule } = shown
  const lines = isChanged(shown) ? `/${encodeURIComponent(JSON.stringify({ code, meanwhile, schedule }))}` : ''
  return `/v${FORMAT_VERSION}/${scenario}/${client}${lines}`
}

/** Decodes the result of {@link toLink}. Invalid parts fall back to their defaults, and set `linkError`. */
export function fromLink(link: string): Shown {
  const [marker = '', version = FORMAT_VERSION] = /^\/v(\d+)(?=\/|$)/.exec(link) ?? []
  if (version !== FORMAT_VERSION) {
    return { ...fromLink(''), linkError: `Unsupported link format v${version}: upgrade FreshRead to open this link.` }
  }
  const [, scenario = '', client = '', changed] = link.slice(marker.length).split('/')
  // A stored link's edits must keep applying to the same scenario, whichever is first in the list.
  const fallback = link === '' ? Object.keys(SCENARIOS)[0]! : 'write-then-list'
  const known = Object.hasOwn(SCENARIOS, scenario) ? scenario : fallback
  const given = shownOf(known, Object.hasOwn(CLIENT_VARIABLES, client) ? (client as Client) : 'axios')
  const isRecognized = (scenario === '' || scenario === given.scenario) && (client === '' || client === given.client)
  try {
    const { code, meanwhile, schedule } = JSON.parse(decodeURIComponent(changed ?? '{}')) as Record<string, unknown>
    return {
      ...given,
      ...(!isRecognized && { linkError: DAMAGED }),
      ...(typeof code === 'string' && { code }),
      ...(typeof meanwhile === 'string' && { meanwhile }),
      ...(typeof schedule === 'string' && { schedule }),
    }
  } catch {
    return { ...given, linkError: DAMAGED }
  }
}
