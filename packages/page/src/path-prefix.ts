/** The `--path-prefix` of the server that serves this page; empty on the static site. */
export const pathPrefix: string = /^(.*)\/_freshread\/$/.exec(location.pathname)?.[1] ?? ''
