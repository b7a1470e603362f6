// The entry point of the simulated cluster. The server imports it dynamically, only when it needs the cluster's
// components.
export { addClusterComponents, addGarbageCollector } from './components.ts'
export { ComponentManager } from './framework/manager.ts'
export { kindClusterOptions } from './kind/options.ts'
export { loadShell } from './kubelet/start-container.ts'
