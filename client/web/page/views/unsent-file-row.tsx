/** Shows a file that was sent but is not yet saved in the home database. */
import { useEffect, useRef } from 'preact/hooks'
import type { UnsentFile } from '../account/unsent-files.js'
import { errorDisplayText, translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { FileIconNameAndSize } from './file-name.js'
import { Icon } from './icon.js'
import { CollapsibleMessageText } from './message-text.js'
import { PictureFrame } from './picture-frame.js'
import { ErrorAlert } from './problem.js'

export function UnsentFileRow({
  session,
  file,
}: {
  readonly session: AccountSession
  readonly file: UnsentFile
}) {
  const { files: labels, talk } = translations.value
  const { unsentFiles } = session
  const { number, name, text, size, preview, width, height } = file
  const problem = unsentFiles.problems.value.get(number)
  const row = useRef<HTMLLIElement>(null)
  useEffect(() => row.current?.scrollIntoView({ block: 'nearest' }), [])
  return (
    <li class="message out" ref={row}>
      {preview === undefined && file.album === undefined ? (
        <div class="attached">
          <FileIconNameAndSize name={name} size={size} />
        </div>
      ) : (
        <PictureFrame id={`${number}`} preview={preview} width={width} height={height} />
      )}
      <div class="said">
        {text !== '' && <CollapsibleMessageText text={text} />}
        <footer>
          <Icon name={problem === undefined ? 'clock' : 'failed'} />
          {problem === undefined && <span class="spoken">{talk.saving}</span>}
        </footer>
      </div>
      {problem !== undefined && (
        <>
          <ErrorAlert text={errorDisplayText(problem)} />
          <button type="button" class="link" onClick={() => unsentFiles.retrySending()}>
            {talk.again}
          </button>
          <button type="button" class="link" onClick={() => void unsentFiles.discard(file)}>
            {labels.discard}
          </button>
        </>
      )}
    </li>
  )
}
