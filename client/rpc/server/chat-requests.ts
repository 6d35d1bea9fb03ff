/** The methods that a chat user interface needs: retrying a message, and loading and saving drafts. */
import { base64url } from '@scure/base'
import { text } from './parameters.js'
import { type Asked, request } from './request.js'

export const chatRequests = {
  retry: request({ key: text }, async ({ key }, { rookery }) => {
    rookery.traffic?.noteActivity()
    await (await rookery.messenger()).retry(key)
    return {}
  }),
  draft: request({ conversation: text }, async ({ conversation }, asked) => {
    const { home, vault, key, label } = await draftPlace(asked, conversation)
    const sealed = home.setting(key)
    const content = sealed ? vault.unseal(base64url.decode(sealed), label) : undefined
    return { text: content === undefined ? '' : new TextDecoder().decode(content) }
  }),
  saveDraft: request({ conversation: text, text }, async (said, asked) => {
    const { home, vault, key, label } = await draftPlace(asked, said.conversation)
    if (said.text === '' && !home.setting(key)) return {}
    const content = vault.seal(new TextEncoder().encode(said.text), label)
    home.saveSettings({ [key]: said.text === '' ? '' : base64url.encode(content) })
    return {}
  }),
}

/**
 * Returns the key of the setting that holds a conversation's unsent draft, and the vault and label to encrypt it with.
 */
async function draftPlace({ home, rookery }: Asked, conversation: string) {
  const label = `draft ${rookery.name} ${conversation}`
  const vault = await home.keys.vault()
  return { home, vault, label, key: `draft ${base64url.encode(vault.blind(label))}` }
}
