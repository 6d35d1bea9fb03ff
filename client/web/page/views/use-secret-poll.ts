/** The state of a secret vote as the home database knows it, and the actions on it. */
import { type Signal, signal, useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { CountedPoll, Poll } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { pollTranslations, withPollErrorText } from '../i18n/poll-translations.js'
import { type AsyncTaskState, useAsyncTaskState } from './use-task.js'

export interface SecretPoll {
  /** The vote, or undefined if this browser has not loaded it yet. */
  readonly poll: Poll | undefined
  readonly counted: CountedPoll | undefined
  readonly task: AsyncTaskState
  readonly open: () => Promise<unknown>
  readonly vote: (choice: number) => Promise<unknown>
  readonly count: () => Promise<unknown>
}

/** The results of counted votes, by link. They are cached because counting takes a while. */
const results: Signal<ReadonlyMap<string, CountedPoll>> = signal(new Map())
/** The longest delay that `setTimeout` accepts in browsers. */
const timerMsMax = 2 ** 31 - 1

/**
 * Loads a secret vote and follows its changes.
 * @param isShown While this is false, nothing is requested from nodes.
 */
export function useSecretPoll(
  account: Account | undefined,
  link: string,
  isShown: boolean,
): SecretPoll {
  const task = useAsyncTaskState()
  const poll = useSignal<Poll | undefined>(undefined)
  const run = (work: (account: Account) => Promise<unknown>, refused?: string) =>
    task.run(() =>
      withPollErrorText(async () => account && work(account), refused ? { refused } : {}),
    )
  /** Reads the vote from the home database without contacting a node. If that fails, the next event delivers it. */
  const loadStored = async () => {
    const known = await account
      ?.rookery()
      .then(({ polls }) => polls.list())
      .catch(() => [])
    poll.value = known?.find((one) => one.link === link) ?? poll.peek()
  }
  const open = () =>
    run(async (account) => {
      poll.value = await (await account.waitForOnlineRookery()).polls.open(link)
    })
  const turn = account?.turn.value
  useEffect(() => {
    if (account === undefined || !isShown) return undefined
    const begin = async () => {
      await loadStored()
      const { own, isOver } = poll.peek() ?? {}
      if (own === undefined || (own.state === 'none' && !isOver)) await open()
    }
    void begin()
    return account.onEvent((event) => {
      if (event.kind === 'poll-changed' && event.poll.link === link) poll.value = event.poll
    })
  }, [account, link, isShown, turn])
  const endsAtMs = poll.value?.isOver ? undefined : poll.value?.endsAtMs
  useEffect(() => {
    if (endsAtMs === undefined) return undefined
    const timer = setTimeout(loadStored, Math.min(endsAtMs - Date.now(), timerMsMax))
    return () => clearTimeout(timer)
  }, [endsAtMs])
  return {
    poll: poll.value,
    counted: results.value.get(link),
    task,
    open,
    vote: (choice) =>
      run(async (account) => {
        poll.value = await (await account.waitForSendableRookery()).polls.vote(link, choice)
      }, pollTranslations.value.noVote),
    count: () =>
      run(async (account) => {
        const counted = await (await account.waitForOnlineRookery()).polls.count(link)
        results.value = new Map([...results.peek(), [link, counted]])
      }, pollTranslations.value.notOver),
  }
}
