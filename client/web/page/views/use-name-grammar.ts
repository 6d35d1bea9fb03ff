import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import { defaultNameGrammar, type NameGrammar, nameGrammarOf } from '../../../library/browser.js'
import type { Account } from '../account/account.js'

/** Which names the federation allows: until it can be asked, those that most do. */
export function useNameGrammar(account: Account): NameGrammar {
  const grammar = useSignal(defaultNameGrammar)
  useEffect(() => {
    void account.online().then(({ client }) => {
      if (client !== undefined) grammar.value = nameGrammarOf(client)
    })
  }, [account, grammar])
  return grammar.value
}
