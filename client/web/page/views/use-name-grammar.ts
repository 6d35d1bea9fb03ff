import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import {
  currentNameGrammarOf,
  defaultNameGrammar,
  type NameGrammar,
} from '../../../library/browser.js'
import type { Account } from '../account/account.js'

/** Returns the federation's rules for names. Until the account is online, it returns the default rules. */
export function useNameGrammar(account: Account): NameGrammar {
  const grammar = useSignal(defaultNameGrammar)
  useEffect(() => {
    void account.waitForOnlineRookery().then(({ client }) => {
      if (client !== undefined) grammar.value = currentNameGrammarOf(client)
    })
  }, [account, grammar])
  return grammar.value
}
