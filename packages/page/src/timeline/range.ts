import { valueAt, type Step, type TrackData } from './track.ts'

/** The lowest and the highest resourceVersion of the lines since `from`. */
export function versionRange({ storage, behind }: TrackData, from: number): readonly [low: number, high: number] {
  if (storage.length === 0) return [0, 1]
  const lines = [storage, ...behind.filter(({ end = Infinity }) => end >= from).map(({ steps }) => steps)]
  const values = lines.flatMap((steps) => valuesSince(steps, from))
  // A restore lowers the versions, so a line's ends need not be its extremes.
  return [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))]
}

function valuesSince(steps: readonly Step[], from: number): number[] {
  return [valueAt(steps, from), ...steps.filter(({ time }) => time > from).map(({ value }) => value)]
}
