// The released tests that count the bytes of a log, compare its URL, or expect a false warning of loss.
import { type ExpectedDifference, since } from './difference.ts'

const TIMESTAMPS = 'followPodLogs requests timestamps and removes them, so that it need not download the log again.'

export const changedLogs: readonly ExpectedDifference[] = [
  ...since('d513c27', 'src/api/[pods/]pods.test.ts', 'request cost', TIMESTAMPS, [
    "'?follow=true'",
    "'?timestamps=true&follow=true'",
  ]),
  ...since('51fb0dd', 'src/api/[transport/]streams.test.ts', 'request cost', TIMESTAMPS, [
    "log?follow=true'",
    "log?timestamps=true&follow=true'",
  ]),
  ...since('v0.4.0', 'src/api/pods/log-end.test.ts', 'request cost', TIMESTAMPS, [
    "Buffer.byteLength(records.join(''))",
    "Buffer.byteLength(records.join('').replace(/[^\\n]*\\n|[^\\n]+/g, `${'0'.repeat(30)} $&`))",
  ]),
  ...since('v0.4.0', 'src/cache/logs/follow-logs.test.ts', 'corrected result', 'A complete log was reported as lost.', [
    "node.cutStreams('end')\n    await clock.step(5000)",
    "node.cutStreams('end')\n    node.write(['b\\n'])\n    await clock.step(5000)",
  ]),
]
