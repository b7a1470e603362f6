/** The remedy for a missing file whose path has a `~`. As in kubectl, only a shell expands it. */
export function tildeRemedy(path: string): string | undefined {
  if (!/(^|[\\/:;])~[\w.-]*[\\/]/.test(path)) return undefined
  return 'only a shell expands "~", so write the full path of the home directory'
}
