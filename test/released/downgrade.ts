/**
 * Downgrades to the last release and upgrades again. No stored format has changed since that release, so it works with the
 * data of the current build. After a format changes, expect a refusal instead, as oldest-version.slow.test.ts does.
 */
import type { Browser } from 'playwright-core'
import type { Test } from 'tap'
import type { RookeryOptions } from '../../client/library/index.js'
import { readDecidedRegistrations } from '../../tools/chaos/decided.js'
import { fillStorage, storageOf } from '../support/page-storage.js'
import { ChatUser } from '../web/chat-user.js'
import { currentVersion, type Version } from './earlier-version.js'
import type { MixedFederation } from './mixed-federation.js'
import { textsIn } from './texts.js'

export async function downgradeNode(
  t: Test,
  federation: MixedFederation,
  earlier: Version,
): Promise<void> {
  const [node] = federation.nodes
  const before = readDecidedRegistrations(node.directory)
  for (const version of [earlier, currentVersion]) {
    await node.stop()
    await node.start(version)
    await federation.untilSynchronised()
  }
  t.ok(before.length > 0, 'the node had names')
  t.strictSame(readDecidedRegistrations(node.directory), before, 'it still has all of them')
}

/**
 * Opens a data directory, sends a message and closes the directory.
 * @returns The message texts of the chat with the recipient.
 */
export async function sendFromHome(
  t: Test,
  open: () => ReturnType<MixedFederation['open']>,
  recipient: string,
  text: string,
): Promise<string[]> {
  const rookery = await open()
  try {
    const { state } = await rookery.send(recipient, text)
    t.match(state, /^(stored|delivered)$/)
    return await textsIn(rookery, `@${recipient}`)
  } finally {
    await rookery.close()
  }
}

/** @param home A closed data directory that the older version has written, and that has a chat with `contact`. */
export async function downgradeHome(
  t: Test,
  federation: MixedFederation,
  earlier: Version,
  home: RookeryOptions,
  contact: string,
): Promise<void> {
  const send = (version: Version, text: string) =>
    sendFromHome(t, () => federation.open(version, home), contact, text)
  const upgraded = await send(currentVersion, 'upgraded')
  t.ok(upgraded.length > 1, 'the messages of the earlier version are there')
  t.strictSame(await send(earlier, 'downgraded'), [...upgraded, 'downgraded'])
  t.strictSame(await send(currentVersion, 'again'), [...upgraded, 'downgraded', 'again'])
}

/**
 * Moves the browser storage of a user to the older page and back. stored-data.slow.test.ts covers storage that the
 * older page has created.
 * @param user A user on the current page, which this function closes.
 * @returns The same user on a new current page.
 */
export async function downgradePage(
  t: Test,
  browser: Browser,
  urls: { readonly earlier: string; readonly current: string },
  user: ChatUser,
  { name, chat }: { readonly name: string; readonly chat: string },
): Promise<ChatUser> {
  const move = async (previous: ChatUser, from: string, to: string, text: string) => {
    await previous.isSaved()
    await previous.page.close()
    const storage = await storageOf(previous.context, from)
    await previous.context.close()
    const context = await browser.newContext()
    await fillStorage(context, to, storage)
    const next = await ChatUser.open(context, to)
    await next.isHere(name)
    await openChat(next, chat)
    await next.write(text)
    return next
  }
  await openChat(user, chat)
  const before = await user.texts()
  const downgraded = await move(user, urls.current, urls.earlier, 'downgraded')
  const upgraded = await move(downgraded, urls.earlier, urls.current, 'upgraded')
  t.strictSame(await upgraded.texts(), [...before, 'downgraded', 'upgraded'])
  return upgraded
}

/** Opens a chat and waits for its messages, which the page loads afterwards. */
async function openChat(user: ChatUser, chat: string): Promise<void> {
  await user.open(chat)
  await user.page.locator('.message').first().waitFor()
}
