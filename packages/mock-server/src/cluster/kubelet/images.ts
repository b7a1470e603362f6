import type { ContainerFunction, ImageDefinition, Images } from './container-api.ts'
import { validateImage } from './validate-images.ts'

const REGISTRY = /^(?:[\w-]+(?:\.[\w-]+)+(?::\d+)?|[\w-]+:\d+)\//
const REFERENCE = /^[a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*(?::\w[\w.-]{0,127})?(?:@[\w+.-]+:[a-fA-F\d]{32,})?$/

/** The images that a test has registered. Every other image is empty, and can be pulled. */
export class ImageRegistry {
  readonly #images = new Map<string, ImageDefinition>()

  constructor(images: Images = {}) {
    for (const [name, image] of Object.entries(images)) this.register(name, image)
  }

  register(name: string, image: ContainerFunction | ImageDefinition): void {
    validateImage(name, image)
    this.#images.set(shortName(name), typeof image === 'function' ? { run: image } : image)
  }

  /** The most specific match: by digest, by tag, by repository, then `*`. */
  find(reference: string): ImageDefinition {
    const name = shortName(reference)
    const repository = repositoryOf(name)
    const candidates = [name === repository ? `${name}:latest` : name, name.split('@')[0]!, repository, '*']
    return candidates.map((candidate) => this.#images.get(candidate)).find(Boolean) ?? {}
  }
}

export function isValidReference(reference: string): boolean {
  return REFERENCE.test(reference.replace(REGISTRY, ''))
}

/** The reference without its tag and digest. */
export function repositoryOf(reference: string): string {
  return reference.split('@')[0]!.replace(/:[^:/]*$/, '')
}

function shortName(reference: string): string {
  return reference.replace(/^(?:(?:index\.)?docker\.io\/)?(?:library\/)?/, '')
}
