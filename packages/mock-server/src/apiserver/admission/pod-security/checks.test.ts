import type { KubeObject } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import { builtInResources } from '../../registry/catalogue.ts'
import { decodeAs, defaulted } from '../../wire/decode-as.ts'
import { checkedPod, violations, type Level } from './checks.ts'
import fixtures from '../../../../test/fixtures/recorded-pod-security.json' with { type: 'json' }

const pods = builtInResources().find(({ group, resource }) => group === '' && resource === 'pods')!

/** Expands ranges such as `0-18,20` into a list of minor versions. */
function minorsOf(ranges: string): number[] {
  return ranges.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number)
    return Array.from({ length: last - first + 1 }, (_, i) => first + i)
  })
}

describe("Kubernetes' own fixtures of the Pod Security Standards", () => {
  const verdictsOf = (verdict: string): [string, KubeObject, Level, number[]][] =>
    fixtures.flatMap(({ annotations = {}, spec, verdicts }) =>
      Object.entries(verdicts as Record<string, string>).flatMap(([name, ranges]) => {
        const [level, wanted] = name.split('/') as [Level, string]
        if (wanted !== verdict) return []
        const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', annotations }, spec }
        return [[JSON.stringify(pod), pod, level, minorsOf(ranges)] as [string, KubeObject, Level, number[]]]
      }),
    )

  it.each(['pass', 'fail'])('that should %s get that result from the checks', (verdict) => {
    const wrong = verdictsOf(verdict).flatMap(([text, given, level, minors]) => {
      const pod = checkedPod(defaulted(pods, decodeAs(pods, given, { mode: 'Ignore' }).object, undefined))
      return minors
        .filter((minor) => (violations(pod, level, minor).length === 0) !== (verdict === 'pass'))
        .map((minor) => `${level} 1.${minor}: ${text}`)
    })
    expect(wrong).toEqual([])
  })
})
