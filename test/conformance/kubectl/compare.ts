import type { SessionAnswer } from './session.ts'

/** Returns one message for each difference between a session's output and the recorded output. */
export function compare(got: readonly SessionAnswer[], want: readonly SessionAnswer[]): string[] {
  const lengths = got.length === want.length ? [] : [`steps: ${got.length} instead of ${want.length}`]
  return [...lengths, ...got.flatMap((answer, i) => compareStep(answer, want[i], i))]
}

function compareStep(got: SessionAnswer, want: SessionAnswer | undefined, step: number): string[] {
  return (['run', 'code', 'stdout', 'stderr'] as const)
    .filter((key) => got[key] !== want?.[key])
    .map((key) => {
      const [wanted, have] = [String(want?.[key]).split('\n'), String(got[key]).split('\n')]
      const first = wanted.findIndex((line, n) => line !== have[n])
      const line = first < 0 ? wanted.length : first
      const command = got.run.split('\n')[0]!.slice(0, 100)
      return (
        `step ${step} (${command}) ${key}, line ${line + 1}:\n` +
        `    want ${JSON.stringify(wanted[line])}\n    got  ${JSON.stringify(have[line])}`
      )
    })
}
