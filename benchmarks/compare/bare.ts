// Bare node:http in a process of its own:   node --conditions=@freshread/source bare.ts PORT [--tls]
import { startBareServer } from '../mock-server/bare-server.ts'

const [port, tls] = process.argv.slice(2)
// Loaded where it is needed: its memory would count.
const certificate = tls === '--tls' && (await import('../../packages/mock-server/src/hosts/node/certificate.ts'))
await startBareServer(Number(port), certificate ? await certificate.makeCertificate(['127.0.0.1']) : undefined)
