import { escapeControls } from '../../lib/terminal.ts'
import type { Diagnosis } from './judge.ts'
import type { Measurements } from './measure.ts'

const GAP = 2

export function formatText({ server, version, namespace, requests, ms }: Measurements, diagnosis: Diagnosis): string {
  const { checks } = diagnosis
  const statusWidth = Math.max(...checks.map(({ status }) => status.length)) + GAP
  const nameWidth = Math.max(...checks.map(({ name }) => name.length)) + GAP
  const rows = checks.flatMap(({ status, name, message, advice }) => [
    status.padEnd(statusWidth) + name.padEnd(nameWidth) + message,
    ...advice.map((line) => ' '.repeat(statusWidth + nameWidth) + line),
  ])
  const heading = `${server}, Kubernetes ${version ?? 'of an unknown version'}, namespace ${namespace}`
  const cost = `${requests} ${requests === 1 ? 'read' : 'reads'} in ${Math.round(ms / 1000)} s; nothing was written.`
  return [heading, '', ...rows, '', `${summaryOf(diagnosis)} ${cost}`].map(escapeControls).join('\n')
}

export function formatJson({ server, version, namespace, requests, ms }: Measurements, { checks }: Diagnosis): string {
  return JSON.stringify({ server, version, namespace, requests, ms: Math.round(ms), checks })
}

function summaryOf({ checks, exitCode }: Diagnosis): string {
  if (exitCode === 2) return 'No cache could be measured.'
  const count = (wanted: string): number => checks.filter(({ status }) => status === wanted).length
  const parts = [`${count('fail') || 'None'} failed`]
  if (count('warn') > 0) parts.push(`${count('warn')} warned`)
  if (count('unknown') > 0) parts.push(`${count('unknown')} unknown`)
  return `${parts.join(', ')}.`
}
