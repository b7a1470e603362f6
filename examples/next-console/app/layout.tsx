import type { ReactNode } from 'react'
import './style.css'

export const metadata = { title: 'Team console', icons: 'data:,' }

export default function Layout({ children }: { children: ReactNode }) {
  return (
    <html lang="en">
      <body>
        <header>Team console</header>
        {children}
      </body>
    </html>
  )
}
