/** Formats milliseconds since the epoch as a Kubernetes timestamp, which has whole seconds. */
export function timestamp(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`
}
