import { LARGEST, textOf, type Budget, type Finding } from './survey.ts'

const SHOWN = 10

/** Formats the findings as Markdown: the number of cases, the failed cases, and the most expensive requests. */
export function summary(findings: readonly Finding[], budget: Budget): string {
  const over = findings.filter(({ complaint }) => complaint !== undefined)
  const whole = findings.filter(({ bytes }) => bytes === LARGEST)
  const dearest = whole
    .filter(({ dearest }) => dearest !== undefined)
    .toSorted((a, b) => b.dearest!.cpuMs - a.dearest!.cpuMs)
    .slice(0, SHOWN)
  return [
    `${findings.length} cases; ${whole.length} of them had to be run at ${LARGEST} bytes.`,
    `${over.length} fail, or cost more than ${budget.cpuMs} ms or hold others up for more than ${budget.heldMs} ms:`,
    ...over.map(({ name, complaint }) => `- ${name}: ${complaint}`),
    '',
    'The dearest requests:',
    ...dearest.map(({ name, dearest }) => `- ${name}: ${textOf(dearest!)}`),
  ].join('\n')
}
