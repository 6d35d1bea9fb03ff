/** Opens a home for a command that acts as one name. The command supplies its own error messages. */
import type { Home } from '../../store/home.js'
import type { CommonOptions, Rookery } from '../rookery.js'
import {
  type CommandHomeOptions,
  type HomeConnection,
  type HomeConnectOptions,
  type OpenedHome,
  openHomeForCommand,
} from './opened-home.js'

/**
 * The part of a home that a command needs.
 * - `messages`: the command acts as a name. The keys are unlocked first, and separate mixnet connections keep nodes
 *   from seeing which names are in contact.
 * - `names`: the command asks nodes about names, and needs no passphrase.
 * - `home`: the command makes no network request.
 */
export type HomeUse = 'messages' | 'names' | 'home'

/** The settings for a command: those that the home has stored, unless the command line overrides them. */
export interface CommandSettings extends HomeConnection {
  /** The name to act as. Undefined if the command needs none. */
  readonly name: string | undefined
}

/** The options of `openForCommand`. */
export interface OpenForCommandOptions
  extends Omit<CommonOptions, 'name' | 'signal'>,
    Pick<CommandHomeOptions, 'passphrase'>,
    Pick<
      CommandHomeOptions['command'],
      'isWriting' | 'isDownloading' | 'isStaying' | 'signal' | 'notListedError' | 'onLeaving'
    >,
    Pick<HomeConnectOptions, 'onConnecting' | 'onOffline' | 'transports'> {
  /** The home folder. Defaults to `defaultHome()`. */
  readonly folder: string | undefined
  /**
   * Determines the settings. It is called before any key is unlocked or any connection is made.
   * @throws An error if the home is not usable for the command.
   */
  readonly choose: (home: Home) => Promise<CommandSettings>
  readonly uses: HomeUse
}

/** An open home together with the Rookery of the chosen name. */
export interface HomeWithRookery extends OpenedHome {
  /** The Rookery that acts as the chosen name. */
  readonly rookery: Rookery
}

/**
 * Opens an existing home for one command that acts as one name, and connects as far as `uses` requires.
 * @throws HomeError, ClientError, and what `choose` throws
 */
export async function openForCommand({
  folder,
  passphrase,
  choose,
  uses,
  onConnecting,
  onOffline,
  onLeaving,
  transports,
  isWriting,
  isDownloading = false,
  isStaying = false,
  signal,
  notListedError,
  ...options
}: OpenForCommandOptions): Promise<HomeWithRookery> {
  let chosenName: string | undefined
  const chooseConnection = async (opened: Home) => {
    const { name, ...connection } = await choose(opened)
    chosenName = name
    return connection
  }
  const usesMessages = uses === 'messages'
  const connecting: HomeConnectOptions = {
    choose: chooseConnection,
    usesKeys: usesMessages,
    hidesContacts: usesMessages,
    savesSettings: false,
    onConnecting() {
      onConnecting()
      // The messenger's code loads while this thread waits for the gateway.
      if (usesMessages) setImmediate(() => import('../messenger/messaging.js').catch(() => {}))
    },
    onOffline,
    transports,
  }
  const opened = await openHomeForCommand({
    home: folder,
    create: false,
    passphrase,
    connecting: uses === 'home' ? undefined : connecting,
    options,
    command: {
      isWriting,
      isDownloading,
      isStaying,
      signal,
      notListedError,
      ...(onLeaving && { onLeaving }),
    },
  })
  try {
    if (uses === 'home') await chooseConnection(opened.home)
    return { ...opened, rookery: await opened.activeName(chosenName) }
  } catch (error) {
    await opened.close()
    throw error
  }
}
