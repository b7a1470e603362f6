/** Encodes bytes as a hexadecimal string (`encoding/hex: EncodeToString`). */
export function encodeHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}
