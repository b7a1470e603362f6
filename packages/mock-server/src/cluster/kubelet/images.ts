import { Warnings } from '../warnings.ts'
import type { ContainerFunction, ImageDefinition, Images } from './container-api.ts'
import { validateImage } from './validate-images.ts'

const REGISTRY = /^(?:[\w-]+(?:\.[\w-]+)+(?::\d+)?|[\w-]+:\d+)\//
const REFERENCE = /^[a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*(?::\w[\w.-]{0,127})?(?:@[\w+.-]+:[a-fA-F\d]{32,})?$/

/**
 * The image of the kube-apiserver mirror pod. A definition registered for the wildcard `*` does not apply to this
 * image.
 */
export const API_SERVER_IMAGE = 'registry.k8s.io/kube-apiserver'

/**
 * The built-in simulations of real images, such as nginx, that a cluster preset provides. The key is the repository.
 */
export type StandIns = ReadonlyMap<string, ImageDefinition>

/** The images that a test has registered. An unregistered image can still be pulled, but has no program or files. */
export class ImageRegistry {
  readonly #images: Map<string, ImageDefinition>
  readonly #standIns: StandIns
  readonly #warnings = new Warnings()

  constructor(images: Images = {}, standIns: StandIns = new Map()) {
    this.#images = new Map(standIns)
    this.#standIns = standIns
    for (const [name, image] of Object.entries(images)) this.register(name, image)
  }

  /**
   * Registers an image. The cluster may have a built-in simulation of the same repository, such as nginx in the `kind`
   * preset. If `image` has no `run` function, it extends that simulation instead of replacing it.
   */
  register(name: string, image: ContainerFunction | ImageDefinition): void {
    validateImage(name, image)
    const own = typeof image === 'function' ? { run: image } : image
    const standIn = this.#standIns.get(repositoryOf(shortName(name)))
    this.#images.set(shortName(name), standIn && !own.run ? extend(standIn, own) : own)
  }

  find(reference: string): ImageDefinition {
    const name = this.#match(reference)
    return name === undefined ? {} : this.#images.get(name)!
  }

  has(reference: string): boolean {
    return this.#match(reference) !== undefined
  }

  /** Warns once if the image is not registered but a similar name is, which is probably a mistake in the test. */
  warnIfMissing(reference: string): void {
    if (this.has(reference)) return
    const repository = repositoryOf(shortName(reference))
    const similar = [...this.#images.keys()].find((name) => repository.endsWith(`/${repositoryOf(name)}`))
    if (!similar) return
    const problem = this.#standIns.has(similar)
      ? `is not the official "${similar}" that the preset simulates. Use that image, or register a function as "${repository}"`
      : `does not match "${similar}". To use that entry, register it as "${repository}"`
    this.#warnings.once(
      [reference],
      `image "${reference}" ${problem}. If this is intended, register "${repository}": {}`,
    )
  }

  /** Returns the most specific registered name that matches: by digest, then tag, then repository, then `*`. */
  #match(reference: string): string | undefined {
    const name = shortName(reference)
    const repository = repositoryOf(name)
    const candidates = [name === repository ? `${name}:latest` : name, name.split('@')[0]!, repository]
    if (repository !== API_SERVER_IMAGE) candidates.push('*')
    return candidates.find((candidate) => this.#images.has(candidate))
  }
}

function extend(base: ImageDefinition, { run: _run, ...own }: ImageDefinition): ImageDefinition {
  return {
    ...base,
    ...own,
    commands: { ...base.commands, ...own.commands },
    files: { ...base.files, ...own.files },
    env: { ...base.env, ...own.env },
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
