/// <reference types="vitepress/client" />
// oxlint-disable-next-line import/no-unassigned-import -- a stylesheet has no exports
import './api-reference.css'
// oxlint-disable-next-line import/no-unassigned-import -- a stylesheet has no exports
import './samples.css'
// oxlint-disable-next-line import/no-unassigned-import -- a stylesheet has no exports
import './tables.css'

export { default } from 'vitepress/theme'
