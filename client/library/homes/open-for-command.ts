/** Opens a home for one command that speaks as one name, and says what is wrong in its own words. */
import type { Home } from '../../store/home.js'
import type { CommonOptions, Rookery } from '../rookery.js'
import {
  type Connecting,
  type HomeConnection,
  type HomeOpening,
  type OpenedHome,
  openHomeForCommand,
} from './opened-home.js'

/**
 * What a command works with. `messages`: it speaks as a name, so that keys are opened first, and further ways into the mixnet
 * keep nodes from seeing who knows whom. `names`: it asks nodes about names, and needs no passphrase. `home`: it asks nobody.
 */
export type HomeUse = 'messages' | 'names' | 'home'

/** What a home says about itself, as far as the command line says nothing else. */
export interface HomeChoices extends HomeConnection {
  /** Which name speaks; undefined: none has to. */
  readonly name: string | undefined
}

/** The options of `openForCommand`. */
export interface OpeningForCommand
  extends Omit<CommonOptions, 'name' | 'signal'>,
    Pick<HomeOpening, 'passphrase'>,
    Pick<HomeOpening['command'], 'isWriting' | 'isStaying' | 'signal' | 'unlisted' | 'onLeaving'>,
    Pick<Connecting, 'onConnecting' | 'onOffline' | 'ways'> {
  /** `defaultHome()` when undefined. */
  readonly folder: string | undefined
  /** Asked before anything is unlocked or connected. @throws what is wrong with the home */
  readonly choose: (home: Home) => Promise<HomeChoices>
  readonly uses: HomeUse
}

/** An open home together with the Rookery of the chosen name. */
export interface HomeOfActiveName extends OpenedHome {
  /** The name that was chosen speaks by it. */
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
  ways,
  isWriting,
  isStaying = false,
  signal,
  unlisted,
  ...options
}: OpeningForCommand): Promise<HomeOfActiveName> {
  let speaks: string | undefined
  const chosen = async (opened: Home) => {
    const { name, ...connection } = await choose(opened)
    speaks = name
    return connection
  }
  const isSpeaking = uses === 'messages'
  const connecting: Connecting = {
    choose: chosen,
    usesKeys: isSpeaking,
    hidesContacts: isSpeaking,
    isKept: false,
    onConnecting() {
      onConnecting()
      // The messenger's code loads while this thread waits for the gateway.
      if (isSpeaking) setImmediate(() => import('../messenger/messaging.js').catch(() => {}))
    },
    onOffline,
    ways,
  }
  const opened = await openHomeForCommand({
    home: folder,
    create: false,
    passphrase,
    connecting: uses === 'home' ? undefined : connecting,
    options,
    command: { isWriting, isStaying, signal, unlisted, ...(onLeaving && { onLeaving }) },
  })
  try {
    if (uses === 'home') await chosen(opened.home)
    return { ...opened, rookery: await opened.activeName(speaks) }
  } catch (error) {
    await opened.close()
    throw error
  }
}
