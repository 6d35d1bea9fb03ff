import { translations } from '../i18n/translations.js'
import { formatFileSize } from './format-sizes.js'
import { Icon } from './icon.js'

/** Shows a file's icon, name and size. An empty name is replaced with a generic label. */
export function FileIconNameAndSize({
  name,
  size,
}: {
  readonly name: string
  readonly size: number
}) {
  return (
    <>
      <Icon name="file" />
      <p>
        <bdi>{name || translations.value.files.other}</bdi> <small>{formatFileSize(size)}</small>
      </p>
    </>
  )
}
