import type { KubeClient } from '../api/kube-client.ts'
import { FreshReadSession } from '../session/index.ts'

/** A client whose requests stay out of the application's events and counters. */
export function withOwnSession(kube: KubeClient): KubeClient {
  const { clock, warn } = kube.session.options
  return kube.with({ session: new FreshReadSession({ clock, warn }) })
}
