export { parseSchedule, printSchedule, splitEvent } from '../../../mock-server/src/control/faults/schedule.ts'
