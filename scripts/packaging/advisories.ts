import type { Sbom } from './sbom.ts'

/** The fields of an advisory in the output of `pnpm audit --json`. */
export interface Advisory {
  readonly module_name: string
  readonly severity: string
  readonly title: string
  readonly url: string
  /** The affected versions in the lockfile. `dev` is true if only devDependencies need that version. */
  readonly findings: readonly { readonly version: string; readonly dev: boolean }[]
}

/** One message for each affected version that reaches users, inside a tarball or as a production dependency. */
export function describeShipped(advisories: readonly Advisory[], sboms: readonly Sbom[]): string[] {
  return advisories.flatMap(({ module_name: name, severity, title, url, findings }) =>
    findings.flatMap(({ version, dev }) => {
      const routes = sboms
        .filter(({ components }) => components.some((one) => one.name === name && one.version === version))
        .map(({ metadata }) => `inlined in ${metadata.component.name}`)
      if (!dev) routes.push('a production dependency')
      return routes.length === 0 ? [] : `${name}@${version} (${routes.join(', ')}): ${severity}: ${title} ${url}`
    }),
  )
}
