/** The rows below the messages for files that were sent but are not yet saved in the home database. */

import type { Message } from '../../../library/browser.js'
import { isSentAs, type UnsentFile } from '../account/unsent-files.js'
import type { AccountSession } from '../page.js'
import { Album } from './album-rows.js'
import { lazyComponent } from './lazy-component.js'

const UnsentFileRow = lazyComponent(
  async () => (await import('./unsent-file-row.js')).UnsentFileRow,
)

interface UnsentFileRowsProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly saved: readonly Message[]
}

export function UnsentFileRows({ session, conversation, saved }: UnsentFileRowsProps) {
  const all = session.unsentFiles.all.value
    .filter((file) => file.conversation === conversation && !file.isHeld)
    // The home database may have the file a moment before it leaves the queue.
    .filter((file) => !saved.some((message) => isSentAs(file, message)))
  if (all.length === 0) return null
  const rowOf = (file: UnsentFile) => (
    <UnsentFileRow key={file.number} session={session} file={file} />
  )
  return (
    <ol>
      {all.map((file) => {
        if (file.album === undefined) return rowOf(file)
        const parts = all.filter(({ album }) => album?.id === file.album?.id)
        return (
          parts[0] === file && (
            <Album key={file.album.id} direction="out">
              {parts.map(rowOf)}
            </Album>
          )
        )
      })}
    </ol>
  )
}
