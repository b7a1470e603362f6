import type { StandIns } from '../kubelet/images.ts'
import { COREDNS, COREDNS_IMAGE } from './coredns.ts'
import { NGINX } from './nginx.ts'

/** Only these repositories are simulated. Other nginx images, such as Bitnami's, have a different port and layout. */
const NGINX_REPOSITORIES = [
  'nginx',
  'mirror.gcr.io/library/nginx',
  'public.ecr.aws/docker/library/nginx',
  'public.ecr.aws/nginx/nginx',
  'registry.k8s.io/e2e-test-images/nginx',
]

/** The images that the `kind` preset simulates. */
export const KIND_IMAGES: StandIns = new Map([
  [COREDNS_IMAGE, COREDNS],
  ...NGINX_REPOSITORIES.map((repository) => [repository, NGINX] as const),
])
