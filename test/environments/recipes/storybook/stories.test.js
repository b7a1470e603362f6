import { composeStories } from '@storybook/react'
import { test } from 'vitest'
import * as stories from './config-maps.stories.jsx'

// Each story is a test: it renders, and its play function must pass.
test.each(Object.entries(composeStories(stories)))('%s', (_name, story) => story.run())
