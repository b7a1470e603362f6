import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CompilerState, Extractor, ExtractorConfig } from '@microsoft/api-extractor'
import { compilerOptions, type EntryPoint } from './entry-points.ts'

/** Runs API Extractor on each entry point, and returns the reports by file name. */
export function apiReports(entries: readonly EntryPoint[]): Map<string, string> {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-api-'))
  try {
    const compilerState = CompilerState.create(extractorConfig(entries[0]!, folder), {
      additionalEntryPoints: entries.map(({ declarations }) => declarations),
    })
    return new Map(entries.map((entry) => [reportName(entry), extract(entry, folder, compilerState)]))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function extract(entry: EntryPoint, folder: string, compilerState: CompilerState): string {
  const { succeeded } = Extractor.invoke(extractorConfig(entry, folder), {
    compilerState,
    localBuild: true,
    messageCallback: (message) => void (message.handled = message.logLevel !== 'error'),
  })
  if (!succeeded) throw new Error(`API Extractor failed on ${entry.name}`)
  // Remove the "(undocumented)" markers, so that adding a doc comment does not change the report.
  return readFileSync(join(folder, reportName(entry)), 'utf8').replaceAll(
    /^ *\/\/ \(undocumented\)\n| \(undocumented\)/gm,
    '',
  )
}

function reportName({ name }: EntryPoint): string {
  return `${name.replaceAll('/', '-')}.api.md`
}

function extractorConfig(entry: EntryPoint, folder: string): ExtractorConfig {
  return ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: join(entry.packageFolder, 'package.json'),
    configObject: {
      projectFolder: entry.packageFolder,
      mainEntryPointFilePath: entry.declarations,
      compiler: { overrideTsconfig: { compilerOptions, files: [entry.declarations] } },
      newlineKind: 'lf',
      apiReport: {
        enabled: true,
        reportFileName: reportName(entry),
        reportFolder: folder,
        reportTempFolder: folder,
        // The root report also shows the unexported types that signatures refer to. Subpaths would repeat them.
        includeForgottenExports: !entry.name.includes('/'),
      },
    },
  })
}
