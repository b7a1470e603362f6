/**
 * Types that no entry point exports, but whose members users need to look up. TypeDoc adds them to an entry point's pages.
 *
 * @module
 * @mergeModuleWith packages/client/src/extension
 */
export type { ResourceNames, VersionOptions } from '../../packages/client/src/extension/resource/resource-types.ts'
