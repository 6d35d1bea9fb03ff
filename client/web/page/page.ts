/**
 * The page's top-level state: it chooses the screen, from the first visit to the chat, and hands the home over when
 * another tab takes over.
 */
import { type Signal, signal } from '@preact/signals'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import {
  type BrowserHomeOptions,
  type FederationInvite,
  formatInvite,
  HomeError,
  homeLockName,
  openBrowserHome,
  type PageMixnet,
  parseEnteredInvite,
  parseInvite,
  removeHome,
  restoreHome,
} from '../../library/browser.js'
import { Account } from './account/account.js'
import { BackupReminders } from './account/backup-reminders.js'
import { ChatListStore } from './account/chats.js'
import { loadCurrentHomeName } from './account/current-home.js'
import { trySaveLocally } from './account/disk-full.js'
import { DraftsByConversation, migrateDraftsToLocalStorage } from './account/drafts.js'
import { EncryptedLocalStorage } from './account/encrypted-local-storage.js'
import { HistoryTransfers } from './account/history-transfers.js'
import { cleanUpHomes } from './account/home-cleanup.js'
import type { HomeCredentials } from './account/home-lock.js'
import { replaceCurrentHome } from './account/home-restore.js'
import {
  decryptHomeSecret,
  encryptHomeSecret,
  isPassphraseProtected,
  loadOrCreateSecret,
  secretScryptCost,
  wasSecretStoredPlain,
} from './account/home-secret.js'
import { LazyPushNotifications } from './account/lazy-push.js'
import { MessageFiles } from './account/message-files.js'
import type { MessageSearch } from './account/message-search.js'
import { loadPageValue, savePageValue } from './account/page-store.js'
import { createPersistedSignal } from './account/persisted-signal.js'
import { ProfileStore } from './account/profiles.js'
import { SendOrder } from './account/send-order.js'
import { settings } from './account/settings.js'
import { PageTraffic } from './account/traffic.js'
import { UnsavedEdits } from './account/unsaved-edits.js'
import { UnsentFiles } from './account/unsent-files.js'
import { UnsentMessages } from './account/unsent-messages.js'
import { syncOnVisibilityChange } from './account/visibility-sync.js'
import { fetchPageConfiguration, type PageConfiguration } from './configuration.js'
import { errorDisplayText, translations } from './i18n/translations.js'
import { withInvitationCode } from './invitation-link.js'
import { tabResponseTimeoutMs } from './limits.js'
import { route } from './route.js'

/** An open account, with the state and services that the views use. */
export interface AccountSession {
  readonly account: Account
  readonly chats: ChatListStore
  /** The cache of the search, which the first search creates. */
  search?: MessageSearch
  readonly profiles: ProfileStore
  /** The last invitation created for a friend, or an empty string. It is stored because each name gets only a few. */
  readonly lastInvitation: Signal<string>
  readonly stopVisibilitySync: () => void
  readonly drafts: DraftsByConversation
  readonly unsent: UnsentMessages
  readonly unsentFiles: UnsentFiles
  readonly sendOrder: SendOrder
  readonly edits: UnsavedEdits
  readonly files: MessageFiles
  readonly transfers: HistoryTransfers
  readonly reminders: BackupReminders
  readonly waking: LazyPushNotifications
  readonly traffic: PageTraffic
  /** Whether a name received reports of abuse when the nodes were last asked. */
  readonly receivesReports: Signal<boolean>
  readonly home: string
  readonly secret: string
  /** The settings section that sets or removes the passphrase that the page asks for when it opens. */
  readonly isLocked: Signal<boolean>
  readonly invite: FederationInvite
  /** Whether shared links must include the invite, because the page's configuration does not name a federation. */
  readonly isInviteNeeded: boolean
}

export type Screen =
  | { readonly kind: 'opening' }
  /** The federation is unknown, so the user must paste an invite. */
  | { readonly kind: 'uninvited'; readonly problem?: string }
  /** Another tab has the home database open. */
  | { readonly kind: 'elsewhere' }
  /** The home database is locked with the user's passphrase. */
  | { readonly kind: 'locked'; readonly isWrong: boolean }
  /** The home database is being re-encrypted. `share` is the progress, from 0 to 1. */
  | { readonly kind: 'locking'; readonly share: number }
  /** The browser has deleted the stored data. `name` is the name that was last active here. */
  | { readonly kind: 'lost'; readonly name: string }
  | { readonly kind: 'open'; readonly session: AccountSession }
  | { readonly kind: 'broken'; readonly problem: string }

/**
 * The local storage key of the last active name. Browsers that run out of space delete databases but keep local
 * storage.
 */
const lastNameKey = 'rookery last name'

/** The result of an action that affected the passphrase lock. */
export type LockOutcome =
  | { readonly kind: 'set' }
  /** Setting the passphrase failed, and the home is still unlocked. */
  | { readonly kind: 'failed'; readonly problem: string }
  /** A restored backup has replaced a locked home, so the lock is gone. */
  | { readonly kind: 'gone' }

export class PageController {
  readonly screen: Signal<Screen> = signal({ kind: 'opening' })
  /** The result of the last change to the lock, kept until the user has seen it. */
  readonly lockOutcome: Signal<LockOutcome | undefined> = signal(undefined)
  readonly #tabs = new BroadcastChannel('rookery')
  #configuration: PageConfiguration | undefined
  #invite: FederationInvite | undefined
  /** The name that the user wants to recover with its recovery phrase. */
  readonly nameToRecover: Signal<string | undefined> = signal(undefined)

  constructor() {
    this.#tabs.addEventListener('message', ({ data }) => {
      if (data === 'leave') void this.#handOverToOtherTab()
    })
  }

  async begin(): Promise<void> {
    try {
      this.#configuration = await fetchPageConfiguration()
      const text =
        this.#configuration.invite ?? route.value.invite ?? (await loadPageValue<string>('invite'))
      if (text === undefined) this.screen.value = { kind: 'uninvited' }
      else await this.join(text)
      void cleanUpHomes().catch(() => {})
    } catch (error) {
      this.#showErrorScreen(error)
    }
  }

  /**
   * Opens the home for the federation of an invite.
   * @param typed The invite, possibly with other text pasted around it.
   */
  async join(typed: string): Promise<void> {
    try {
      this.#invite = withInvitationCode(route.value.invite, parseEnteredInvite(typed))
    } catch {
      this.screen.value = { kind: 'uninvited', problem: translations.value.incompleteInvite }
      return
    }
    // Only the first invite is stored, so that a link to another federation does not change the next visit.
    if ((await loadPageValue('invite')) === undefined) {
      await savePageValue('invite', formatInvite(this.#invite))
    }
    await this.#openCurrentHome()
  }

  async unlock(passphrase: string): Promise<void> {
    await this.#openCurrentHome(passphrase)
  }

  /** Asks the tab that has the home database open to close it, then opens it here. */
  async takeOverFromOtherTab(): Promise<void> {
    this.screen.value = { kind: 'opening' }
    await this.#askOtherTabToClose(await loadCurrentHomeName(this.#federationInviteAndId().id))
    await this.#openCurrentHome()
  }

  /** Resolves when no tab has the home open, or when the tab that has it does not answer. */
  async #askOtherTabToClose(home: string): Promise<void> {
    const lock = homeLockName(home)
    if (await navigator.locks.request(lock, { ifAvailable: true }, Boolean)) return
    const unanswered = new AbortController()
    const timer = setTimeout(() => unanswered.abort(), tabResponseTimeoutMs)
    // A tab that has answered gets as much time as it needs to close the home.
    const onMessage = ({ data }: MessageEvent): void => {
      if (data === 'leaving') clearTimeout(timer)
    }
    this.#tabs.addEventListener('message', onMessage)
    this.#tabs.postMessage('leave')
    // The lock is granted as soon as the other tab has closed the home, and is released at once.
    await navigator.locks.request(lock, { signal: unanswered.signal }, () => {}).catch(() => {})
    clearTimeout(timer)
    this.#tabs.removeEventListener('message', onMessage)
  }

  /**
   * Starts again with an empty home, after the browser has deleted the stored data.
   * @param returning The name that the user wants to recover with its recovery phrase, if any.
   */
  async restartWithEmptyHome(returning?: string): Promise<void> {
    this.nameToRecover.value = returning
    localStorage.removeItem(lastNameKey)
    // Any remains of the home database cannot be decrypted without its secret.
    await removeHome(await loadCurrentHomeName(this.#federationInviteAndId().id))
    await this.#openCurrentHome()
  }

  /** Deletes a locked home whose passphrase is forgotten, and starts again with an empty one. */
  async deleteLockedHomeAndRestart(): Promise<void> {
    const noop = async () => {}
    await replaceCurrentHome(this.#federationInviteAndId().id, { make: noop, leave: noop })
    await this.#openCurrentHome()
  }

  /**
   * Replaces the current home with the contents of a backup.
   * @throws HomeError `passphrase` or `backup`. Nothing has changed in that case.
   */
  async restore(file: Blob, backupPassphrase: string): Promise<void> {
    const { invite, id } = this.#federationInviteAndId()
    const wasLocked = (await isPassphraseProtected(await loadCurrentHomeName(id))) === true
    let hasLeft = false
    try {
      const opened = await replaceCurrentHome(id, {
        make: async ({ home, secret }) => {
          const options = { home, passphrase: secret, scryptCost: secretScryptCost }
          await restoreHome(options, file, backupPassphrase)
          await this.#assertSameFederation(options)
        },
        leave: async () => {
          const screen = this.screen.value
          if (screen.kind !== 'open') return
          hasLeft = true
          this.screen.value = { kind: 'opening' }
          await this.#closeSession(screen.session)
        },
      })
      if (wasLocked) this.lockOutcome.value = { kind: 'gone' }
      await this.#startSession(opened, invite)
    } catch (error) {
      if (!hasLeft) throw error
      this.#showErrorScreen(error)
    }
  }

  /**
   * Checks that a restored home belongs to this page's federation.
   * @throws Error if it belongs to another one, whose names mean nothing here.
   */
  async #assertSameFederation(options: BrowserHomeOptions): Promise<void> {
    const home = await openBrowserHome(options)
    const text = home.invite
    await home.close()
    const { id } = this.#federationInviteAndId()
    if (text === undefined || bytesToHex(parseInvite(text).federationId).startsWith(id)) return
    throw new Error(translations.value.foreignBackup)
  }

  /**
   * Locks the home with a passphrase. Afterwards nothing that is or was on the disk can open it without that
   * passphrase.
   */
  async lock(passphrase: string): Promise<void> {
    const screen = this.screen.value
    if (screen.kind !== 'open') return
    const { session } = screen
    this.screen.value = { kind: 'locking', share: 0 }
    await this.#closeSession(session)
    let opened: HomeCredentials = session
    let outcome: LockOutcome = { kind: 'set' }
    try {
      opened = await this.#reencryptHomeWithPassphrase(session, passphrase)
    } catch (error) {
      outcome = { kind: 'failed', problem: errorDisplayText(error) }
    }
    this.lockOutcome.value = outcome
    await this.#startSession(opened, session.invite).catch((error: unknown) =>
      this.#showOpenError(error),
    )
  }

  async #reencryptHomeWithPassphrase(
    opened: HomeCredentials,
    passphrase: string,
  ): Promise<HomeCredentials> {
    const { lockWithPassphrase } = await import('./account/home-lock.js')
    return lockWithPassphrase(
      this.#federationInviteAndId().id,
      opened,
      (secret) => encryptHomeSecret(secret, passphrase),
      (share) => {
        this.screen.value = { kind: 'locking', share }
      },
    )
  }

  /** Closes and reopens the account, to apply settings that are read only at startup. */
  async reopen(): Promise<void> {
    const screen = this.screen.value
    if (screen.kind !== 'open') return
    const { home, secret, invite } = screen.session
    this.screen.value = { kind: 'opening' }
    await this.#closeSession(screen.session)
    await this.#startSession({ home, secret }, invite)
  }

  /** Returns the invite of this page's federation, and the short form of its id. */
  #federationInviteAndId(): { readonly invite: FederationInvite; readonly id: string } {
    const invite = this.#invite
    if (invite === undefined) throw new Error('An invite comes first')
    return { invite, id: bytesToHex(invite.federationId).slice(0, 16) }
  }

  async #openCurrentHome(passphrase?: string): Promise<void> {
    const { invite, id } = this.#federationInviteAndId()
    try {
      const home = await loadCurrentHomeName(id)
      const lockState = await isPassphraseProtected(home)
      const lastName = localStorage.getItem(lastNameKey)
      if (lockState === undefined && lastName?.startsWith(`${id} `)) {
        this.screen.value = { kind: 'lost', name: lastName.slice(id.length + 1) }
        return
      }
      if (lockState === true && passphrase === undefined) {
        this.screen.value = { kind: 'locked', isWrong: false }
        return
      }
      const opened =
        passphrase === undefined
          ? { home, secret: await loadOrCreateSecret(home) }
          : await this.#unlockHomeCredentials(home, passphrase)
      await this.#startSession(opened, invite)
    } catch (error) {
      this.#showOpenError(error)
    }
  }

  /** Shows the screen that explains why the home could not be opened. */
  #showOpenError(error: unknown): void {
    // Browsers offer no Web Locks to a page that was loaded from another computer without HTTPS.
    const isInsecure = navigator.locks === undefined
    const code = error instanceof HomeError ? error.code : undefined
    if (isInsecure) this.#showErrorScreen(new Error(translations.value.broken.insecure))
    else if (code === 'locked') this.screen.value = { kind: 'elsewhere' }
    else if (code === 'passphrase') this.screen.value = { kind: 'locked', isWrong: true }
    else this.#showErrorScreen(error)
  }

  /**
   * Decrypts the home's secret, and takes the home over from any other tab. If an older version once stored the secret
   * in plain text, the home is locked again under a new one.
   * @throws HomeError `passphrase`
   */
  async #unlockHomeCredentials(home: string, passphrase: string): Promise<HomeCredentials> {
    const opened = { home, secret: await decryptHomeSecret(home, passphrase) }
    // Asking the user first would mean keeping the secret in a tab that looks closed, or asking for the passphrase again.
    await this.#askOtherTabToClose(home)
    if (!(await wasSecretStoredPlain(home))) return opened
    this.screen.value = { kind: 'locking', share: 0 }
    // If that fails, for example on a full disk, the old home opens and the next unlock tries again.
    return this.#reencryptHomeWithPassphrase(opened, passphrase).catch(() => opened)
  }

  async #startSession({ home, secret }: HomeCredentials, invite: FederationInvite): Promise<void> {
    const { isDirect } = settings.value
    const mixnet = this.#mixnetOptions()
    const traffic = new PageTraffic(mixnet)
    const account = await Account.open({ home, secret, invite, isDirect, mixnet, traffic })
    if ((await loadCurrentHomeName(this.#federationInviteAndId().id)) !== home) {
      // Another tab has locked the home in the meantime, which replaced it with a copy.
      await account.close()
      return this.#openCurrentHome()
    }
    // Drafts that do not fit into local storage stay in the page store.
    await migrateDraftsToLocalStorage().catch(() => {})
    account.name.subscribe((name) => {
      if (name === undefined) return
      trySaveLocally(lastNameKey, `${this.#federationInviteAndId().id} ${name}`)
      traffic.startCoverTraffic()
    })
    traffic.trackUserActivity()
    const localEntries = new EncryptedLocalStorage(account.vault)
    const chats = new ChatListStore(account, localEntries)
    const drafts = new DraftsByConversation(localEntries)
    account.onEvent((event) => drafts.handleEvent(event))
    const sendOrder = new SendOrder()
    const onSaved = (conversation: string): void => chats.answered(conversation)
    const session: AccountSession = {
      account,
      chats,
      profiles: new ProfileStore(account),
      lastInvitation: createPersistedSignal(localEntries, 'last invitation', {
        none: '',
        parse: String,
        format: String,
      }),
      stopVisibilitySync: syncOnVisibilityChange(account),
      drafts,
      unsent: new UnsentMessages(account, localEntries, onSaved, sendOrder),
      unsentFiles: new UnsentFiles(account, localEntries, home, onSaved, sendOrder),
      sendOrder,
      receivesReports: createPersistedSignal(localEntries, 'receives reports', {
        none: false,
        parse: Boolean,
        format: String,
      }),
      files: new MessageFiles(account),
      transfers: new HistoryTransfers(account),
      edits: new UnsavedEdits(account, localEntries, (conversation, text) =>
        drafts.of(conversation).appendLine(text),
      ),
      reminders: new BackupReminders(account, home),
      waking: new LazyPushNotifications(account, home),
      traffic,
      home,
      secret,
      isLocked: signal((await isPassphraseProtected(home)) === true),
      invite,
      isInviteNeeded: this.#configuration?.invite === undefined,
    }
    this.screen.value = { kind: 'open', session }
  }

  /** Returns the mixnet options. A page loaded over HTTPS can only use gateways that have a TLS certificate. */
  #mixnetOptions(): PageMixnet {
    const { kind, apiUrl } = this.#configuration?.mixnet ?? { kind: 'nym' }
    return {
      kind,
      workerUrl: 'worker.js',
      forceTls: location.protocol === 'https:',
      ...(apiUrl !== undefined && { apiUrl }),
    }
  }

  async #handOverToOtherTab(): Promise<void> {
    const screen = this.screen.value
    if (screen.kind !== 'open') return
    this.screen.value = { kind: 'elsewhere' }
    this.#tabs.postMessage('leaving')
    await this.#closeSession(screen.session)
  }

  async #closeSession(session: AccountSession): Promise<void> {
    const {
      chats,
      profiles,
      account,
      unsent,
      unsentFiles,
      files,
      edits,
      reminders: keeping,
    } = session
    session.stopVisibilitySync()
    session.waking.close()
    session.traffic.close()
    session.transfers.close()
    session.search?.close()
    keeping.close()
    unsent.close()
    unsentFiles.close()
    files.close()
    edits.close()
    chats.close()
    profiles.close()
    await account.close()
  }

  #showErrorScreen(error: unknown): void {
    this.screen.value = { kind: 'broken', problem: errorDisplayText(error) }
  }
}
