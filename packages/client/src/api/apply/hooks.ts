// `apply` treats a hook like any object, although Helm and Argo CD create it only for its events.
import { quoted } from '../../lib/log-text.ts'
import { describeObject, isJobOrPod } from './identity.ts'
import { type ManifestContext, warn } from './manifest-context.ts'
import type { Manifest } from './manifests.ts'
import { listedValues } from './tool-annotations.ts'

/**
 * Checks the hooks that would not run during an installation or an upgrade. Throws for a Job or Pod that undoes a
 * release, and warns of the others, such as test hooks.
 */
export function checkHooks(context: ManifestContext, manifests: readonly Manifest[]): void {
  for (const { object } of manifests) {
    for (const key of ['helm.sh/hook', 'argocd.argoproj.io/hook']) {
      const events = listedValues(object.metadata!.annotations?.[key])
      if (events.length === 0 || events.some((event) => /(install|upgrade|sync)$/.test(event))) continue
      const remedy = !key.startsWith('helm')
        ? 'remove it from the input'
        : events.some((event) => event.startsWith('test'))
          ? 'pass --skip-tests to helm template'
          : 'remove it from the input. --no-hooks does that for helm template, but also drops the install and upgrade hooks, which the chart may need'
      const problem = `${describeObject(object)} is a ${quoted(events.join(','))} hook, but applying it runs it now; ${remedy}`
      if (isJobOrPod(object) && events.some((event) => /(delete|rollback)$/.test(event))) {
        throw new TypeError(`${context.caller}: ${problem}`)
      }
      warn(context, 'hook', problem)
    }
  }
}
