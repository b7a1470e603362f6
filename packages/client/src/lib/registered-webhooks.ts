/**
 * The environment variable in which `operatorManifests` lists the paths of a release's admission webhooks, separated by
 * spaces. With it, `runOperator` can tell a webhook of another release from one that it should have been given.
 */
export const WEBHOOK_PATHS_VARIABLE = 'FRESHREAD_WEBHOOK_PATHS'
