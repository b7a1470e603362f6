/** Browser replacements for the imports of client-node's generated classes from `undici` and Node's `url`. */
export const { fetch, URL }: typeof globalThis = globalThis
