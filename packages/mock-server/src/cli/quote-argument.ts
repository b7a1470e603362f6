/** Quotes an argument of a printed command if it needs quotes, so that the command can be pasted into a shell. */
export function quoteArgument(text: string, platform: NodeJS.Platform = process.platform): string {
  if (platform === 'win32') {
    // Only double quotes work in both cmd.exe and PowerShell.
    return /^[\p{L}\p{M}\p{N}_.:/\\~+-]+$/u.test(text) ? text : `"${text}"`
  }
  return /^[\p{L}\p{M}\p{N}_.:/,=@%+-]+$/u.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`
}
