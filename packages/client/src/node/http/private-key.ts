const KEY_BLOCK = /^-----BEGIN (?:([^\n-][^\n]{0,63}) )?PRIVATE KEY-----[ \t\r]*\n([^]*?)-----(END )?/m

const [INTEGER, OCTET_STRING, SEQUENCE] = [0x02, 0x04, 0x30]

/** PKCS #1, SEC 1 and PKCS #8 all start with a version. The ASN.1 tag of the next field distinguishes them. */
const LABELS: Readonly<Record<number, string>> = {
  [INTEGER]: 'RSA PRIVATE KEY',
  [OCTET_STRING]: 'EC PRIVATE KEY',
  [SEQUENCE]: 'PRIVATE KEY',
}

/**
 * Returns the first private key in a PEM text, with its BEGIN label corrected to match its encoding. kubectl ignores a
 * key's label and headers, but OpenSSL does not. Any other text, such as an encrypted key, is returned unchanged.
 */
export function normalizePrivateKey(pem: string): string {
  const [, algorithm, body = '', end] = KEY_BLOCK.exec(pem) ?? []
  // Leave a DSA key unchanged, because its first fields would be mistaken for those of an RSA key.
  if (!end || algorithm === 'DSA') return pem
  const lines = body.split('\n').filter((line) => !line.includes(':'))
  const der = Buffer.from(lines.join(''), 'base64')
  const label = labelOf(der)
  if (!label) return pem
  return `-----BEGIN ${label}-----\n${der.toString('base64').replaceAll(/.{1,64}/g, '$&\n')}-----END ${label}-----\n`
}

function labelOf(der: Buffer): string | undefined {
  const [tag, length = 0] = der
  // In DER, a length byte of 0x80 + n means that the next n bytes hold the length.
  const [versionTag, versionLength, , nextTag = 0] = der.subarray(2 + Math.max(0, length - 0x80))
  return tag === SEQUENCE && versionTag === INTEGER && versionLength === 1 ? LABELS[nextTag] : undefined
}
