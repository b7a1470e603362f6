// `operatorManifests` lists the paths of an operator release's admission webhooks in an environment variable.
// `runOperator` checks the list when a request has no handler. An unlisted path may belong to another release of the
// operator. A listed path means that this release is missing a handler.
const VARIABLE = 'FRESHREAD_WEBHOOK_PATHS'

export function webhookPathsVariable(paths: readonly string[]): { name: string; value: string } {
  return { name: VARIABLE, value: paths.join(' ') }
}

export function webhookPathsIn(environment: Readonly<Record<string, string | undefined>>): string[] {
  return environment[VARIABLE]?.split(' ') ?? []
}
