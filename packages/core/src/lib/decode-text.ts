import { getBOMEncoding as encodingOfMark } from '@exodus/bytes/encoding-lite.js'

// The library's declarations would load Node's types into a browser project, so this function has a type of its own.
/** Returns the encoding that a file's byte order mark names, or `null` without a mark. */
export const getBOMEncoding: (bytes: Uint8Array) => 'utf-8' | 'utf-16le' | 'utf-16be' | null = encodingOfMark

/**
 * Decodes a file as UTF-8. Like kubectl, it also accepts UTF-16 with a byte order mark, which Windows PowerShell writes.
 * Invalid bytes become U+FFFD, so use it only if a later check rejects those.
 */
export function decodeLossyText(bytes: Uint8Array): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes)
}

/**
 * Decodes a file in UTF-8, or in UTF-16 with a byte order mark.
 *
 * @throws TypeError for any other encoding. The message quotes nothing
 */
export function decodeText(bytes: Uint8Array): string {
  const marked = getBOMEncoding(bytes)
  const decoder = new TextDecoder(marked ?? 'utf-8', { fatal: true })
  let text: string
  try {
    text = decoder.decode(bytes)
  } catch (cause) {
    const [valid = ''] = decodeLossyText(bytes).split('\ufffd', 1)
    const line = valid.split(/\r\n?|\n/).length
    const guess = marked ? '' : ', and may be in Windows-1252 ("ANSI")'
    throw new TypeError(`line ${line} is not valid ${decoder.encoding.toUpperCase()}${guess}; save the file as UTF-8`, {
      cause,
    })
  }
  // The `yaml` package accepts NUL, so such a kubeconfig would look empty.
  if (text.includes('\0')) {
    throw new TypeError(
      'text has NUL characters, as in UTF-32 or in UTF-16 without a byte order mark; save the file as UTF-8',
    )
  }
  return text
}
