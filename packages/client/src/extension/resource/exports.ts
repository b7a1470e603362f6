export { builtIn } from './built-in.ts'
export { defineResource } from './define-resource.ts'
export type { DefinedResource, ObjectOf } from './resource-types.ts'
