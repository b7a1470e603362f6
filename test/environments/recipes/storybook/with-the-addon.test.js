import { composeStories, setProjectAnnotations } from '@storybook/react'
import { mswLoader } from 'msw-storybook-addon/csf3'
import { test } from 'vitest'
import * as stories from './with-the-addon.stories.jsx'

// As in .storybook/preview.js.
setProjectAnnotations([{ loaders: [mswLoader()] }])

test.each(Object.entries(composeStories(stories)))('%s', (_name, story) => story.run())
