export { matchesSelector } from '../../apiserver/resources/label-selector.ts'
