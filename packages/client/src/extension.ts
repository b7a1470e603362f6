export * from './extension/manifests/exports.ts'
export * from './extension/resource/exports.ts'
export * from './extension/webhooks/exports.ts'
