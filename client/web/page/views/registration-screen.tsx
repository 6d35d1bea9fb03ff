/** The screen of the first visit, where the user chooses and registers a name. */
import { useEffect, useState } from 'preact/hooks'
import {
  ClientError,
  findNameFault,
  type NameGrammar,
  type RookeryEvent,
  widestNameGrammar,
} from '../../../library/browser.js'
import { startupTranslations } from '../i18n/startup-translations.js'
import { errorDisplayText } from '../i18n/translations.js'
import { parseInvitationCodeOrFault } from '../invitation-link.js'
import { nameLookupDelayMs } from '../limits.js'
import type { AccountSession, PageController } from '../page.js'
import { route } from '../route.js'
import { nameErrorText, parseTypedName, partialNameErrorText } from '../typed-names.js'
import { AboutRookeryIntro } from './about.js'
import { ConnectionStatusLine } from './connection-status-line.js'
import { FederationRecoveryNotice } from './federation-recovery-notice.js'
import { createSubmitHandler } from './form.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { LazyKeyNotices } from './lazy-key-notices.js'
import { useNameGrammar } from './use-name-grammar.js'

const ExistingNameOptions = lazyComponent(
  async () => (await import('./existing-name-options.js')).ExistingNameOptions,
)

type Availability =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'looking' }
  | { readonly kind: 'free' | 'taken' | 'unknown'; readonly name: string }
  | { readonly kind: 'fault'; readonly sentence: string }

export function RegistrationScreen({
  page,
  session,
}: {
  readonly page: PageController
  readonly session: AccountSession
}) {
  const { begin } = startupTranslations.value
  const { account } = session
  const grammar = useNameGrammar(account)
  const [typed, setTyped] = useState('')
  const [answer, setAnswer] = useState<Availability>({ kind: 'nothing' })
  const [isRegistering, setRegistering] = useState(false)
  const [areOthersOpen, setOthersOpen] = useState(page.nameToRecover.value !== undefined)
  const name = parseTypedName(typed)
  useEffect(() => {
    const sentence = partialNameErrorText(name, grammar)
    if (name === '') return setAnswer({ kind: 'nothing' })
    if (sentence !== undefined) return setAnswer({ kind: 'fault', sentence })
    setAnswer({ kind: 'looking' })
    let isCancelled = false
    const timer = setTimeout(async () => {
      const found = await checkNameAvailability(session, name, grammar)
      if (!isCancelled) setAnswer(found)
    }, nameLookupDelayMs)
    return () => {
      isCancelled = true
      clearTimeout(timer)
    }
  }, [session, name, grammar])
  // Takes the name from the submitted form, because the last render may be out of date.
  const register = async (current: string) => {
    const sentence = nameErrorText(current, grammar)
    if (sentence !== undefined) return setAnswer({ kind: 'fault', sentence })
    setRegistering(true)
    // The route is read again, because the invitation link may have been pasted after the page opened.
    const link = parseInvitationCodeOrFault(route.peek().invite, session.invite)
    try {
      await account.register(current, link.code)
    } catch (error) {
      const isUninvited = error instanceof ClientError && error.code === 'not-invited'
      const fault = isUninvited ? link.fault : undefined
      setAnswer({
        kind: 'fault',
        sentence: fault ? begin.invitation[fault] : errorDisplayText(error),
      })
      setRegistering(false)
    }
  }
  if (isRegistering) return <RegistrationProgress session={session} name={name} />
  if (areOthersOpen) {
    return (
      <main key="existing" class="card">
        <header class="with-back">
          <button
            ref={focusOnMount}
            type="button"
            class="icon"
            aria-label={begin.back}
            title={begin.back}
            onClick={() => setOthersOpen(false)}
          >
            <Icon name="back" />
          </button>
          <h1>{begin.others}</h1>
        </header>
        <LazyKeyNotices account={account} />
        <FederationRecoveryNotice session={session} />
        <ExistingNameOptions page={page} session={session} name={name} />
        <ConnectionStatusLine account={account} />
      </main>
    )
  }
  return (
    <main class="card">
      <AboutRookeryIntro />
      <LazyKeyNotices account={account} />
      <FederationRecoveryNotice session={session} />
      <h1>{begin.title}</h1>
      <LinkedFriend />
      <p>
        {begin.text} {begin.forGood}
      </p>
      <form onSubmit={createSubmitHandler((typed) => register(parseTypedName(typed.name ?? '')))}>
        <label>
          {begin.name}
          <input
            name="name"
            required
            autocomplete="off"
            autocapitalize="none"
            spellcheck={false}
            value={typed}
            aria-describedby="name-answer"
            aria-invalid={answer.kind === 'fault'}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <p id="name-answer" class={`answer ${answer.kind}`} aria-live="polite">
          {availabilityText(answer)}
        </p>
        <button type="submit" class="primary" disabled={answer.kind === 'taken'}>
          {begin.register}
        </button>
      </form>
      <button type="button" onClick={() => setOthersOpen(true)}>
        {begin.others}
      </button>
      <p class="data-cost">{begin.dataCost[session.traffic.mode.value]}</p>
      <ConnectionStatusLine account={account} />
    </main>
  )
}

/** Takes the focus from a button that has disappeared, which also scrolls to the top of the new screen. */
function focusOnMount(element: HTMLElement | null): void {
  element?.focus()
}

/** Names the person whose link the user has opened. Anyone can write such a link, so it does not say who sent it. */
function LinkedFriend() {
  const { conversation } = route.value
  const name = conversation?.startsWith('@') ? conversation.slice(1) : ''
  if (findNameFault(name, widestNameGrammar) !== undefined) return null
  return (
    <p>
      <strong>{startupTranslations.value.begin.friend(name)}</strong>
    </p>
  )
}

async function checkNameAvailability(
  { account }: AccountSession,
  name: string,
  grammar: NameGrammar,
): Promise<Availability> {
  const sentence = nameErrorText(name, grammar)
  if (sentence !== undefined) return { kind: 'fault', sentence }
  try {
    const { status } = await (await account.waitForOnlineRookery()).lookup(name)
    if (status === 'absent' || status === 'retired') return { kind: 'free', name }
    return { kind: 'taken', name }
  } catch {
    return { kind: 'unknown', name }
  }
}

function availabilityText(answer: Availability): string {
  const { begin } = startupTranslations.value
  switch (answer.kind) {
    case 'nothing':
      return ''
    case 'looking':
      return begin.looking
    case 'free':
      return begin.free(answer.name)
    case 'taken':
      return begin.taken(answer.name)
    case 'unknown':
      return begin.unknown
    case 'fault':
      return answer.sentence
  }
}

type Step = 'connecting' | 'working' | 'sending' | 'deciding' | 'homes'
const steps: readonly Step[] = ['connecting', 'working', 'sending', 'deciding', 'homes']

/** Shows the steps of a registration, which can take several seconds. */
function RegistrationProgress({
  session,
  name,
}: {
  readonly session: AccountSession
  readonly name: string
}) {
  const { registering } = startupTranslations.value
  const [step, setStep] = useState<Step>('connecting')
  useEffect(
    () =>
      session.account.onEvent((event) =>
        setStep((current) => nextRegistrationStep(current, event)),
      ),
    [session],
  )
  return (
    <main class="card">
      <h1>{registering.title(name)}</h1>
      <ol class="steps">
        {steps.map((one, i) => {
          const at = steps.indexOf(step)
          const state = i < at ? 'done' : i === at ? 'now' : 'later'
          return (
            <li key={one} class={state} aria-current={state === 'now' ? 'step' : undefined}>
              {registering[one]}
            </li>
          )
        })}
      </ol>
      <ConnectionStatusLine account={session.account} />
    </main>
  )
}

function nextRegistrationStep(current: Step, event: RookeryEvent): Step {
  if (event.kind === 'working') return 'working'
  if (event.kind === 'home-state') return 'homes'
  if (event.kind !== 'stage') return current
  if (event.stage === 'registering') return 'sending'
  if (event.stage === 'waiting-for-decision') return 'deciding'
  return event.stage === 'working' ? 'working' : current
}
