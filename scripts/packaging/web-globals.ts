import type { Rolldown } from 'tsdown'

const CODEC_AT_TOP_LEVEL = /^(?:const|let|var) .*\bnew Text(?:En|De)coder\(/m

const MESSAGE =
  "FreshRead needs TextEncoder, fetch and other globals that Jest's jsdom environment removes. " +
  "Set testEnvironment to 'node', or install jest-fixed-jsdom and set it to 'jest-fixed-jsdom'."

/**
 * Prepends a check with a helpful error to each chunk that needs `TextEncoder` or `TextDecoder` to load. Importing the
 * check in the source would not work, because the bundler drops that import or moves other modules ahead of it.
 */
export const checkWebGlobals: Rolldown.Plugin = {
  name: 'check-web-globals',
  intro: ({ modules }) =>
    Object.values(modules).some(({ code }) => CODEC_AT_TOP_LEVEL.test(code ?? ''))
      ? `if (typeof TextEncoder === 'undefined' || typeof TextDecoder === 'undefined') throw new Error(${JSON.stringify(MESSAGE)});`
      : '',
}
