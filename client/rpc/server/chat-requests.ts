/** The methods that a chat user interface needs: retrying a message, and loading and saving drafts. */
import { base64url } from '@scure/base'
import { defineMethod, type RequestContext } from './define-method.js'
import { text } from './parameters.js'

export const chatRequests = {
  retry: defineMethod({ key: text }, async ({ key }, { rookery }) => {
    rookery.traffic?.noteActivity()
    await (await rookery.messenger()).retry(key)
    return {}
  }),
  draft: defineMethod({ conversation: text }, async ({ conversation }, requestContext) => {
    const { home, vault, key, label } = await draftStorageKeyAndVault(requestContext, conversation)
    const sealed = home.setting(key)
    const content = sealed ? vault.unseal(base64url.decode(sealed), label) : undefined
    return { text: content === undefined ? '' : new TextDecoder().decode(content) }
  }),
  saveDraft: defineMethod({ conversation: text, text }, async (params, requestContext) => {
    const { home, vault, key, label } = await draftStorageKeyAndVault(
      requestContext,
      params.conversation,
    )
    if (params.text === '' && !home.setting(key)) return {}
    const content = vault.seal(new TextEncoder().encode(params.text), label)
    home.saveSettings({ [key]: params.text === '' ? '' : base64url.encode(content) })
    return {}
  }),
}

/**
 * Returns the key of the setting that holds a conversation's unsent draft, and the vault and label to encrypt it with.
 */
async function draftStorageKeyAndVault({ home, rookery }: RequestContext, conversation: string) {
  const label = `draft ${rookery.name} ${conversation}`
  const vault = await home.keys.vault()
  return { home, vault, label, key: `draft ${base64url.encode(vault.blind(label))}` }
}
