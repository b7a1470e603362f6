import { readFileSync, writeFileSync } from 'node:fs'
import type { Recording } from './scenario.ts'

const fileOf = (name: string): URL => new URL(`recordings/recorded-${name}.json`, import.meta.url)

export function readRecording(name: string): Recording {
  return JSON.parse(readFileSync(fileOf(name), 'utf8')) as Recording
}

/** Writes one line for each object and Event. */
export function writeRecording(name: string, recording: Recording): void {
  const lines = (items: readonly unknown[]): string =>
    `[${items.map((item) => `\n  ${JSON.stringify(item)}`).join()}\n]`
  const checks = Object.entries(recording).map(
    ([label, { objects, events }]) =>
      `${JSON.stringify(label)}: {"objects": ${lines(objects)}, "events": ${lines(events)}}`,
  )
  writeFileSync(fileOf(name), `{\n${checks.join(',\n')}\n}\n`)
}
