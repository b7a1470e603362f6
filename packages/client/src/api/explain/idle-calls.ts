// Warnings for calls that would silently do nothing.

export function watchCallbackWarning(resource: string): string {
  return `FreshRead: watch() of ${resource} ignores its callback, and sends nothing until you iterate. Write "for await (const event of resource.watch())", or use an Informer`
}

export function listItemsWarning(resource: string): string {
  return `FreshRead: the result of list() of ${resource} has no "items", and sends nothing by itself. Write "await resource.list().all()"`
}

export function notStartedWarning(resource: string): string {
  return `FreshRead: a call is waiting for the Informer of ${resource}, which has not been started. Call start(), as in "await informer.start().whenSynced()"`
}

/** For client-node's `change` event, and the types of watch events. */
export function informerEventWarning(event: unknown): string | undefined {
  if (typeof event !== 'string' || !/^(change|added|modified|updated|deleted)$/i.test(event)) return undefined
  return `FreshRead: an Informer never emits "${event}". Listen for "add", "update" and "delete"`
}
