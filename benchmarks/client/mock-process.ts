// Serves a mock server over HTTP/2, and sends its kubeconfig to the parent process, whose CPU time then excludes the server's.
import { serve } from '@freshread/mock-server/http'

const { kubeconfig } = await serve({ tls: true })
process.send!(kubeconfig)
process.on('disconnect', () => process.exit())
