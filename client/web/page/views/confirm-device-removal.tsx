import { deviceTranslations } from '../i18n/device-translations.js'
import { translations } from '../i18n/translations.js'
import { Modal } from './modal.js'
import { showUntilClosed } from './show-until-closed.js'

/** Asks before all other devices are removed from the name, or the one that made a backup. Returns whether the user agrees. */
export async function confirmDeviceRemoval(devices: 'others' | 'backedUp'): Promise<boolean> {
  const { title, text, action } = deviceTranslations.value.removal[devices]
  const answer = await showUntilClosed<boolean>((close) => (
    <Modal title={title} onClose={close}>
      <p>{text}</p>
      <p class="buttons">
        <button type="button" onClick={() => close()}>
          {translations.value.talk.cancel}
        </button>
        <button type="button" class="danger" onClick={() => close(true)}>
          {action}
        </button>
      </p>
    </Modal>
  ))
  return answer === true
}
