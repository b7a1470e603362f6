type Figures = Readonly<Record<string, unknown>>

/** The output of `test/conformance/oracle/server/bench`: one record per measurement. */
export type BenchResult = Readonly<Record<string, Figures | undefined>>

/** One row of the table. Lower figures are better. */
export interface Measure {
  readonly title: string
  readonly unit: 'ms' | 'MB'
  /** The key of the record in {@link BenchResult} that `read` receives. */
  readonly key: string
  readonly read: (record: Figures) => unknown
}

const cpu = (title: string, key: string): Measure => ({ title, unit: 'ms', key, read: ({ cpuMs }) => cpuMs })

export const measures: readonly Measure[] = [
  cpu('Create a pod', 'create'),
  cpu('Server-side apply', 'apply'),
  cpu('Merge patch', 'patchMerge'),
  cpu('Create a 500 kB Secret', 'secret'),
  cpu('GET', 'getConsistent'),
  cpu('GET from the watch cache', 'getRV0'),
  cpu('List all, after 5% changed', 'listChanged'),
  cpu('List all, repeated read', 'listRepeated'),
  cpu('Protobuf page: first request', 'protobufFirst'),
  cpu('Protobuf page: other unread pages', 'protobufNext'),
  cpu('Protobuf page: repeated read', 'protobufRepeated'),
  cpu('Table page: first request', 'tableFirst'),
  cpu('Table page: other unread pages', 'tableNext'),
  cpu('Table page: repeated read', 'tableRepeated'),
  cpu('Create a custom resource', 'customCreate'),
  cpu('Merge patch a custom resource', 'customPatch'),
  cpu('First list of custom resources', 'customList'),
  cpu('One event to 500 watchers', 'watchFanout'),
  { title: 'Pinned GET after a write (wall time)', unit: 'ms', key: 'pinnedGetAfterWrite', read: ({ p50ms }) => p50ms },
  {
    title: '1,000 blocked reads (wall time)',
    unit: 'ms',
    key: 'blockedReads',
    read: ({ afterThaw }) => (afterThaw as Figures)['p50ms'],
  },
  { title: 'Startup (wall time)', unit: 'ms', key: 'start', read: ({ ms }) => ms },
  {
    title: 'Resident memory with all pods',
    unit: 'MB',
    key: 'memoryLoaded',
    read: (processes) =>
      Object.values(processes).reduce<number>(
        (sum, kilobytes) => sum + Number.parseInt(String(kilobytes), 10) / 1024,
        0,
      ),
  },
]

/** Returns undefined if the measurement was skipped. */
export function figureOf({ key, read }: Measure, result: BenchResult): number | undefined {
  const record = result[key]
  return record && (read(record) as number)
}
