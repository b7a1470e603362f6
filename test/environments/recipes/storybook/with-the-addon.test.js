import { composeStories, setProjectAnnotations } from '@storybook/react'
import { test } from 'vitest'
import preview from './preview.js'
import * as stories from './with-the-addon.stories.jsx'

setProjectAnnotations([preview])

test.each(Object.entries(composeStories(stories)))('%s', (_name, story) => story.run())
