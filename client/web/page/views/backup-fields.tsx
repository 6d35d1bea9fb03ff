import { startupTranslations } from '../i18n/startup-translations.js'

/** The form fields `file` and `passphrase`, with which the user opens a backup. */
export function BackupFields() {
  const { restoring } = startupTranslations.value
  return (
    <>
      <label>
        {restoring.file}
        <input type="file" name="file" required />
      </label>
      <label>
        {restoring.passphrase}
        <input type="password" name="passphrase" required autocomplete="off" />
      </label>
    </>
  )
}
