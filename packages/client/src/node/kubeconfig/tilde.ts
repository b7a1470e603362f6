/** Returns a hint for a missing file whose path contains `~`. Like kubectl, the client does not expand `~`. */
export function tildeRemedy(path: string): string | undefined {
  if (!/(^|[\\/:;])~[\w.-]*[\\/]/.test(path)) return undefined
  return 'only a shell expands "~", so write the full path of the home directory'
}
