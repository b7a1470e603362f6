// Adjusts the released test that expects a false warning about lost log lines.
import { type ExpectedDifference, since } from './difference.ts'

export const changedLogs: readonly ExpectedDifference[] = [
  ...since('v0.4.0', 'src/cache/logs/follow-logs.test.ts', 'corrected result', 'A complete log was reported as lost.', [
    "node.cutStreams('end')\n    await clock.step(5000)",
    "node.cutStreams('end')\n    node.write(['b\\n'])\n    await clock.step(5000)",
  ]),
]
