// The part of the cluster that the server imports on demand.
export { addClusterComponents, addGarbageCollector } from './components.ts'
export { ComponentManager } from './framework/manager.ts'
export { kindClusterOptions } from './kind/options.ts'
export { loadShell } from './kubelet/start-container.ts'
