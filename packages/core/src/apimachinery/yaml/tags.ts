import { isBlank, isBlankOrEnd, isDigit, isWord, type Cursor } from './cursor.ts'

/** Scans tags, anchors and directives (`scannerc.go`). */

/** The two parts of a tag. For example, `!!str` has the handle `!!` and the suffix `str`. */
export interface TagName {
  readonly handle: string
  readonly suffix: string
}

function readWord(cursor: Cursor): string {
  const start = cursor.at
  while (isWord(cursor.code())) cursor.at++
  return cursor.text.slice(start, cursor.at)
}

/** Reads the name after `&` or `*`. */
export function readAnchor(cursor: Cursor): string {
  cursor.at++
  const name = readWord(cursor)
  if (name === '' || !(isBlankOrEnd(cursor.code()) || '?:,]}%@`'.includes(cursor.text[cursor.at]!))) {
    cursor.fail('did not find expected alphabetic or numeric character')
  }
  return name
}

export function readTag(cursor: Cursor): TagName {
  let tag: TagName
  if (cursor.code(1) === 0x3c) {
    cursor.at += 2
    tag = { handle: '', suffix: readURI(cursor, '') }
    if (cursor.code() !== 0x3e) cursor.fail("did not find the expected '>'")
    cursor.at++
  } else {
    const handle = readHandle(cursor, false)
    if (handle.length > 1 && handle.endsWith('!')) tag = { handle, suffix: readURI(cursor, '') }
    else {
      const suffix = readURI(cursor, handle)
      tag = suffix === '' ? { handle: '', suffix: '!' } : { handle: '!', suffix }
    }
  }
  if (!isBlankOrEnd(cursor.code())) cursor.fail('did not find expected whitespace or line break')
  return tag
}

function readHandle(cursor: Cursor, directive: boolean): string {
  if (cursor.code() !== 0x21) cursor.fail("did not find expected '!'")
  cursor.at++
  let handle = `!${readWord(cursor)}`
  if (cursor.code() === 0x21) {
    cursor.at++
    handle += '!'
  } else if (directive && handle !== '!') cursor.fail("did not find expected '!'")
  return handle
}

const URI_MARKS = ";/?:@&=+$,.!~*'()[]%"

/**
 * Reads the URI of a tag.
 *
 * @param head text that was already read as a tag handle, but turned out to be the start of the URI
 */
function readURI(cursor: Cursor, head: string): string {
  let uri = head.slice(1)
  const begin = cursor.at
  for (;;) {
    const start = cursor.at
    while (isWord(cursor.code()) || (cursor.code() !== 0x25 && URI_MARKS.includes(cursor.text[cursor.at]!))) cursor.at++
    uri += cursor.text.slice(start, cursor.at)
    if (cursor.code() !== 0x25) break
    uri += readOctets(cursor)
  }
  if (head === '' && cursor.at === begin) cursor.fail('did not find expected tag URI')
  return uri
}

/** Reads one percent-encoded UTF-8 character of a URI. */
function readOctets(cursor: Cursor): string {
  const bytes: number[] = []
  let width = 1
  while (bytes.length < width) {
    const hex = cursor.text.slice(cursor.at + 1, cursor.at + 3)
    if (cursor.code() !== 0x25 || !/^[0-9a-fA-F]{2}$/.test(hex)) cursor.fail('did not find URI escaped octet')
    const octet = Number.parseInt(hex, 16)
    if (bytes.length === 0) {
      width = octet < 0x80 ? 1 : octet >= 0xf8 ? 0 : octet >= 0xf0 ? 4 : octet >= 0xe0 ? 3 : octet >= 0xc0 ? 2 : 0
      if (width === 0) cursor.fail('found an incorrect leading UTF-8 octet')
    } else if ((octet & 0xc0) !== 0x80) cursor.fail('found an incorrect trailing UTF-8 octet')
    bytes.push(octet)
    cursor.at += 3
  }
  return new TextDecoder().decode(Uint8Array.from(bytes))
}

/** A `%YAML` or `%TAG` directive line. */
export type Directive =
  | { readonly name: 'YAML'; readonly version: string }
  | { readonly name: 'TAG'; readonly handle: string; readonly prefix: string }

export function readDirective(cursor: Cursor): Directive {
  cursor.at++
  const name = readWord(cursor)
  if (name === '') cursor.fail('could not find expected directive name')
  if (!isBlankOrEnd(cursor.code())) cursor.fail('found unexpected non-alphabetical character')
  let directive: Directive
  if (name === 'YAML') {
    cursor.skipBlanks()
    const major = readVersionNumber(cursor)
    if (cursor.code() !== 0x2e) cursor.fail("did not find expected digit or '.' character")
    cursor.at++
    directive = { name, version: `${major}.${readVersionNumber(cursor)}` }
  } else if (name === 'TAG') {
    cursor.skipBlanks()
    const handle = readHandle(cursor, true)
    if (!isBlank(cursor.code())) cursor.fail('did not find expected whitespace')
    cursor.skipBlanks()
    const prefix = readURI(cursor, '')
    if (!isBlankOrEnd(cursor.code())) cursor.fail('did not find expected whitespace or line break')
    directive = { name, handle, prefix }
  } else cursor.fail('found unknown directive name')
  cursor.skipRestOfLine()
  return directive
}

function readVersionNumber(cursor: Cursor): number {
  const start = cursor.at
  while (isDigit(cursor.code())) {
    if (cursor.at - start === 2) cursor.fail('found extremely long version number')
    cursor.at++
  }
  if (cursor.at === start) cursor.fail('did not find expected version number')
  return Number(cursor.text.slice(start, cursor.at))
}
