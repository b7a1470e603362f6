import type { ComponentChildren, JSX } from 'preact'
import { useId, useLayoutEffect, useRef } from 'preact/hooks'
import { useVirtualizer } from './virtualizer.ts'

/** A column of a {@link Grid}. */
export interface Column<T> {
  readonly name: string
  /** The minimum width in pixels. Columns that do not fit wrap to the next line. */
  readonly width: number
  /** The column's share of the remaining width, like `flex-grow`. Default 0. */
  readonly grow?: number
  readonly isNumber?: boolean
  /** On a phone, the column comes first and has a line of its own. */
  readonly isWide?: boolean
  readonly cell: (row: T) => ComponentChildren
}

interface GridProps<T> {
  readonly label: string
  readonly columns: readonly Column<T>[]
  readonly rows: readonly T[]
  /** Returns a row's key. It must outlast a change of the row, because a remounted row loses a click in progress. */
  readonly keyOf: (row: T) => string | number
  readonly isSelected: (row: T) => boolean
  readonly onSelect: (row: T) => void
  readonly classOf?: (row: T) => string
  /** Whether the grid opens at its selected or last row, and stays at the end as rows are appended. */
  readonly isLog?: boolean
}

/** The height of a row with one line. */
const ROW_PX = 26
/** The usual height of a row that a phone shows as a card. */
const CARD_PX = 67

/** A table of any length that renders only its visible rows. Cells wrap instead of clipping. Arrow keys select a row. */
export function Grid<T>(props: GridProps<T>): JSX.Element {
  const { label, columns, rows, keyOf, isSelected, onSelect, classOf, isLog = false } = props
  const id = useId()
  const scroll = useRef<HTMLDivElement>(null)
  const header = useRef<HTMLDivElement>(null)
  const headerPx = header.current?.offsetHeight ?? ROW_PX
  // The header wraps like the rows, so its height is a good estimate of theirs. Cards have no header.
  const rowPx = headerPx || CARD_PX
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroll.current,
    estimateSize: () => rowPx,
    getItemKey: (index) => keyOf(rows[index]!),
    overscan: 8,
    // Leave room for the sticky header above the rows.
    scrollMargin: headerPx,
    scrollPaddingStart: headerPx,
    ...(isLog && { anchorTo: 'end', followOnAppend: true }),
  })
  const selected = rows.findIndex(isSelected)
  const hasOpened = useRef(false)
  useLayoutEffect(() => {
    // On a phone, the grid is hidden while a row's details are open, and cannot scroll yet.
    if (!isLog || hasOpened.current || rows.length === 0 || scroll.current!.clientHeight === 0) return
    hasOpened.current = true
    virtualizer.scrollToIndex(selected < 0 ? rows.length - 1 : selected, { align: 'end' })
  })
  const onKeyDown = (event: KeyboardEvent): void => {
    const page = Math.max(1, Math.floor(scroll.current!.clientHeight / rowPx) - 2)
    const last = rows.length - 1
    const targets: Record<string, number> = {
      ArrowUp: selected < 0 ? last : selected - 1,
      ArrowDown: selected + 1,
      PageUp: selected - page,
      PageDown: selected + page,
      Home: 0,
      End: last,
    }
    if (last < 0 || !Object.hasOwn(targets, event.key)) return
    event.preventDefault()
    const index = Math.max(0, Math.min(last, targets[event.key]!))
    virtualizer.scrollToIndex(index)
    onSelect(rows[index]!)
  }
  // If the rows move while the button is down, the browser sends the click to their parent.
  const pressed = useRef<T>(undefined)
  const onClickBetweenRows = ({ target, currentTarget }: MouseEvent): void => {
    if (target === currentTarget && pressed.current !== undefined) onSelect(pressed.current)
    pressed.current = undefined
  }
  const items = virtualizer.getVirtualItems()
  const isInSight = items.some(({ index }) => index === selected)
  return (
    <div
      ref={scroll}
      class="grid"
      role="grid"
      tabIndex={0}
      aria-label={label}
      aria-rowcount={rows.length + 1}
      aria-activedescendant={isInSight ? `${id}-${selected}` : undefined}
      onKeyDown={onKeyDown}
    >
      <div ref={header} role="rowgroup" class="names">
        <div role="row" aria-rowindex={1}>
          {columns.map((column) => (
            <span key={column.name} role="columnheader" {...layoutOf(column)}>
              {column.name}
            </span>
          ))}
        </div>
      </div>
      <div role="rowgroup" class="rows" style={{ blockSize: virtualizer.getTotalSize() }} onClick={onClickBetweenRows}>
        {items.map(({ key, index, start }) => {
          const row = rows[index]
          if (row === undefined) return null
          return (
            <div
              key={key}
              ref={virtualizer.measureElement}
              data-index={index}
              id={`${id}-${index}`}
              role="row"
              aria-rowindex={index + 2}
              aria-selected={index === selected}
              class={classOf?.(row)}
              style={{ transform: `translateY(${start - headerPx}px)` }}
              onMouseDown={() => (pressed.current = row)}
              onClick={() => onSelect(row)}
            >
              {columns.map((column) => (
                <span key={column.name} role="gridcell" data-column={column.name} {...layoutOf(column)}>
                  {column.cell(row)}
                </span>
              ))}
            </div>
          )
        })}
      </div>
    </div>
  )
}

function layoutOf<T>({ width, grow = 0, isNumber, isWide }: Column<T>): { class: string; style: string } {
  return { class: `${isNumber ? 'number' : ''} ${isWide ? 'wide' : ''}`, style: `--width:${width}px;--grow:${grow}` }
}
