// `operatorManifests` lists the paths of a release's admission webhooks in an environment variable. With it, `runOperator`
// can tell a webhook of another release from one that it should have been given.
const VARIABLE = 'FRESHREAD_WEBHOOK_PATHS'

export function webhookPathsVariable(paths: readonly string[]): { name: string; value: string } {
  return { name: VARIABLE, value: paths.join(' ') }
}

export function webhookPathsIn(environment: Readonly<Record<string, string | undefined>>): string[] {
  return environment[VARIABLE]?.split(' ') ?? []
}
