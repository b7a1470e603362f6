/** A page's path in the site: without `docs/`, and with a README named after its folder. */
export const pageOf = (file: string): string =>
  file
    .replace(/^docs\//, '')
    .replace(/^README\.md$/, 'index.md')
    .replace(/\/README\.md$/, '.md')
