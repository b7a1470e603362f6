// `operatorManifests` lists the paths of a release's admission webhooks in an environment variable. When `runOperator`
// gets a request for an unknown path, the list shows whether it belongs to another release or lacks a handler here.
const VARIABLE = 'FRESHREAD_WEBHOOK_PATHS'

export function webhookPathsVariable(paths: readonly string[]): { name: string; value: string } {
  return { name: VARIABLE, value: paths.join(' ') }
}

export function webhookPathsIn(environment: Readonly<Record<string, string | undefined>>): string[] {
  return environment[VARIABLE]?.split(' ') ?? []
}
