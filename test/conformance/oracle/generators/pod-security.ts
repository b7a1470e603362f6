import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { readDocuments } from '../../../../packages/core/src/apimachinery/yaml/index.ts'

/** A pod, with the minor versions in which it passes or fails each Pod Security Standard. */
export interface Judged {
  readonly annotations?: Readonly<Record<string, string>>
  readonly spec: object
  /** Ranges of versions by level and verdict: `{"baseline/fail": "0-18,20"}`. */
  readonly verdicts: Readonly<Record<string, string>>
}

interface Fixture {
  readonly metadata: { readonly annotations?: Readonly<Record<string, string>> }
  readonly spec: object
}

/** The fixtures that Kubernetes tests the Pod Security Standards with (`k8s.io/pod-security-admission/test`). */
export function podSecurityFixtures(): Judged[] {
  const server = fileURLToPath(new URL('../server/', import.meta.url))
  const module = ['list', '-m', '-f', '{{.Dir}}', 'k8s.io/pod-security-admission']
  const folder = join(execFileSync('go', module, { cwd: server, encoding: 'utf8' }).trim(), 'test/testdata')
  const pods = new Map<string, { readonly pod: Omit<Judged, 'verdicts'>; readonly minors: Map<string, number[]> }>()
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const [, level, minor, verdict] = /^(\w+)\/v1\.(\d+)\/(pass|fail)\/.*\.yaml$/.exec(file) ?? []
    if (level === undefined) continue
    for (const { value } of readDocuments(readFileSync(join(folder, file), 'utf8'))) {
      const { metadata, spec } = value as Fixture
      const pod = { ...(metadata.annotations && { annotations: metadata.annotations }), spec }
      const key = JSON.stringify(pod)
      let known = pods.get(key)
      if (known === undefined) pods.set(key, (known = { pod, minors: new Map() }))
      const name = `${level}/${verdict}`
      known.minors.set(name, [...(known.minors.get(name) ?? []), Number(minor)])
    }
  }
  return [...pods.values()].map(({ pod, minors }) => ({
    ...pod,
    verdicts: Object.fromEntries([...minors].map(([name, all]) => [name, ranges(all)])),
  }))
}

function ranges(minors: readonly number[]): string {
  const sorted = [...new Set(minors)].sort((a, b) => a - b)
  const parts: [number, number][] = []
  for (const minor of sorted) {
    const last = parts.at(-1)
    if (last !== undefined && last[1] === minor - 1) last[1] = minor
    else parts.push([minor, minor])
  }
  return parts.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(',')
}
