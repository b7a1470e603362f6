/** The response of `/version` (`apimachinery: pkg/version: Info`). */
export interface VersionInfo {
  readonly major: string
  readonly minor: string
  readonly emulationMajor: string
  readonly emulationMinor: string
  readonly minCompatibilityMajor: string
  readonly minCompatibilityMinor: string
  readonly gitVersion: string
  readonly gitCommit: string
  readonly gitTreeState: string
  readonly buildDate: string
  readonly goVersion: string
  readonly compiler: string
  readonly platform: string
}

/**
 * Returns the version of the kube-apiserver that the mock imitates.
 *
 * @param emulation the emulated version, such as `1.37`. As with `--emulated-version`, `gitVersion` does not follow it
 */
export function versionInfo(emulation: string): VersionInfo {
  const emulationMinor = Number(emulation.split('.')[1])
  return {
    major: '1',
    minor: '38',
    emulationMajor: '1',
    emulationMinor: String(emulationMinor),
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(emulationMinor - 1),
    gitVersion: 'v1.38.0',
    gitCommit: '$Format:%H$',
    gitTreeState: '',
    buildDate: '1970-01-01T00:00:00Z',
    goVersion: 'go1.27.5',
    compiler: 'gc',
    platform: 'linux/amd64',
  }
}
