import { expect, it } from 'vitest'
import type { ObjectMeta } from '../../protocol/kube-types.ts'
import { annotationsChanged, generationChanged, labelsChanged } from './predicates.ts'

const ALL = [generationChanged, labelsChanged, annotationsChanged]
const terminating = { deletionTimestamp: '2026-01-01T00:00:00Z' }
const deleting = { ...terminating, finalizers: ['a'] }
const object = (metadata?: ObjectMeta) => metadata && { metadata: { generation: 1, ...metadata } }

it.each<[string, ObjectMeta | undefined, ObjectMeta | undefined, typeof ALL]>([
  ['a creation', undefined, {}, ALL],
  ['a removal', {}, undefined, ALL],
  ['the start of a deletion', { finalizers: ['a'] }, deleting, ALL],
  ["the end of another controller's clean-up", { ...deleting, finalizers: ['a', 'b'] }, deleting, ALL],
  ['a status write', {}, {}, []],
  ['a replacement', { uid: '1' }, { uid: '2' }, ALL],
  ['a status write with labels', { labels: { a: 'b' } }, { labels: { a: 'b' } }, []],
  ['a status write during a grace period', terminating, terminating, []],
  ['a status write during a deletion', deleting, deleting, []],
  ['a new generation', {}, { generation: 2 }, [generationChanged]],
  ['a kind without generations', { generation: 0 }, { generation: 0 }, [generationChanged]],
  ['a removed label', { labels: { a: '' } }, {}, [labelsChanged]],
  ['a new annotation', {}, { annotations: { a: '' } }, [annotationsChanged]],
])('selects the predicates that pass %s', (_, before, after, passing) => {
  expect(ALL.filter((predicate) => predicate(object(after), object(before)))).toEqual(passing)
})

it('passes a change between objects without metadata', () => {
  expect(ALL.map((predicate) => predicate({}, {}))).toEqual([true, true, true])
  expect(generationChanged(object({}), {})).toBe(true)
})
