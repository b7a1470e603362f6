import type { ClusterContext } from '../framework/component.ts'

/**
 * A server without TLS publishes this placeholder CA certificate, so that programs can still parse `ca.crt`. The
 * private key signed only this certificate and was then discarded.
 */
const PLACEHOLDER = `-----BEGIN CERTIFICATE-----
MIIBmDCCAT2gAwIBAgIUYAayxxi4cItDOcL6Xu52SCaT9VwwCgYIKoZIzj0EAwIw
IDEeMBwGA1UEAwwVZnJlc2hyZWFkLXBsYWNlaG9sZGVyMCAXDTI2MTIyNTAyNDAy
NVoYDzIxMjYxMjAxMDI0MDI1WjAgMR4wHAYDVQQDDBVmcmVzaHJlYWQtcGxhY2Vo
b2xkZXIwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATWR7cMsvSwZBPZMyxJ9Nh8
3112NkKozvlZVhGTmg9gu8FULF72cwZrvmFRT7QN6grkWKI78ui+dyzdZ+SZjrWp
o1MwUTAdBgNVHQ4EFgQUrtHEQeyKHzlws38oZPsoEAz11t4wHwYDVR0jBBgwFoAU
rtHEQeyKHzlws38oZPsoEAz11t4wDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQD
AgNJADBGAiEAsnWhliOam++DIFiqrIE40ZI+xjk+RZDfmk+m0Pbrtg0CIQCA8/6w
hG7odHE7GVUBL0ssr/H1xb6MqIZlvXPW9Jp9Lw==
-----END CERTIFICATE-----
`

export function rootCA({ options }: ClusterContext): string {
  return options.rootCA ?? PLACEHOLDER
}
