import type { Session } from '../session.ts'

export default {
  topic: 'discovery',
  normalise: [[/\u001b\[[0-9;]*m/g, '']],
  steps: [
    'kubectl version',
    `kubectl version -o json | python3 -c 'import json,sys; d=json.load(sys.stdin)["serverVersion"]; print(d["major"], d["minor"], d["gitVersion"], d.get("emulationMinor"), d.get("minCompatibilityMinor"))'`,
    'kubectl cluster-info',
    'kubectl config current-context',
    'kubectl config view --minify',
    'kubectl get --raw /version | grep -o "\\"gitVersion\\": \\"[^\\"]*\\""',
    'kubectl cluster-info dump --namespaces none-such -o name | head -3',
  ],
} satisfies Session
