export type * from './api/types/objects.generated.ts'
