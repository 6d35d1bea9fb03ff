import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { temporaryFolder } from '../../client/local-federation.js'
import { type Driver, driveChromium } from '../browsers/driver.js'
import { openFirefox, skipFirefox } from '../browsers/firefox.js'
import { openWebKit, skipWebKit } from '../browsers/webkit.js'
import { heldUpright } from '../sample-picture.js'
import type { Stage } from '../stage.js'
import { coloursOf, paddedVideo, playLastVideo, srgbHeicPhoto } from './camera-files.js'
import {
  differences,
  drawQuarters,
  measureQuarters,
  quarters,
  turned,
} from './quartered-picture.js'
import { voiceAcrossBrowsers } from './voice-across-browsers.js'

interface User {
  readonly name: string
  readonly driver: Driver
}

/** What the stories of all browsers share. */
interface Scene {
  /** The user of Chromium, whose canvas measures all pictures. */
  readonly peer: User
  /** The paths of a camera's JPEG, which is 1,200 by 2,000 pixels once turned, and of a small square one. */
  readonly photo: string
  readonly square: string
  /** The paths of a phone's HEIC photo, and of its video, which is over the limit. */
  readonly heic: string
  readonly video: string
}

const browsers = [
  {
    name: 'tor',
    title: 'Firefox with resistFingerprinting',
    skip: skipFirefox,
    open: (title: string) => openFirefox(title, { 'privacy.resistFingerprinting': true }),
    scrambles: true,
  },
  {
    name: 'fox',
    title: 'Firefox',
    skip: skipFirefox,
    // This is the default of private windows. It adds noise to a canvas, which must not count as scrambling.
    open: (title: string) => openFirefox(title, { 'privacy.fingerprintingProtection': true }),
    scrambles: false,
  },
  { name: 'kit', title: 'WebKit', skip: skipWebKit, open: openWebKit, scrambles: false },
]

export async function otherBrowsers(t: Test, { browser, site, register }: Stage): Promise<void> {
  const folder = temporaryFolder('rookery-pictures-')
  t.teardown(() => folder.remove())
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  const peer = { name: 'chris', driver: driveChromium(page) }
  const [{ lib }] = await Promise.all([register('lib'), registerOnPage(peer, site.url)])
  const [photo, square] = [join(folder.path, 'IMG_0815.jpg'), join(folder.path, 'square.jpg')]
  writeFileSync(photo, heldUpright(await drawQuarters(peer.driver, 2_500, 1_600)))
  writeFileSync(square, await drawQuarters(peer.driver, 96, 96))
  const [heic, video] = [join(folder.path, 'IMG_1.heic'), join(folder.path, 'clip.mov')]
  writeFileSync(heic, srgbHeicPhoto)
  writeFileSync(video, paddedVideo(12))
  const scene = { peer, photo, square, heic, video }

  const users = [peer]
  for (const { name, title, skip, open, scrambles } of browsers) {
    const story = async (inner: Test) => {
      const user = { name, driver: await open(title) }
      t.teardown(() => user.driver.close())
      await registerOnPage(user, site.url)
      await chat(user, peer)
      await exchangePictures(inner, user, scene, { scrambles })
      await reload(inner, user)
      await sendCameraFiles(inner, user, scene, { scrambles })
      await setProfilePicture(inner, user, scene, { scrambles })
      if (!scrambles) await firstSteps(inner, user, scene)
      if (scrambles) await user.driver.close()
      else users.push(user)
    }
    await t.test(title, { skip }, story)
  }

  await t.test('voice messages', { skip: users.length < 2 && 'no other browser' }, async (t) => {
    const names = users.map(({ name }) => name)
    await lib.groups.create('Choir', names)
    for (const user of users) {
      await openChat(user, 'Choir')
      await user.driver.click('button', 'Accept')
      await user.driver.see('.composer textarea')
    }
    await voiceAcrossBrowsers(t, users)
  })
}

async function registerOnPage({ name, driver }: User, url: string): Promise<void> {
  await driver.goto(url)
  await driver.type('form input', name)
  await driver.see('form', `${name} is available.`)
  await driver.click('button', 'Claim this name')
  await driver.see('h1', name)
  await driver.see('nav.list')
}

async function openChat({ driver }: User, title: string): Promise<void> {
  const open = (title: string) => {
    const links = [...document.querySelectorAll<HTMLElement>('nav.list a')]
    const link = links.find((one) => one.querySelector('.title')?.textContent === title)
    link?.click()
    return link !== undefined
  }
  await driver.waitFor(open, title)
  await driver.see('main h2', title)
}

async function write({ driver }: User, text: string): Promise<void> {
  await driver.type('.composer textarea', text)
  await driver.click('.composer button', 'Send')
  await driver.see('.message.out', text)
}

async function chat(user: User, peer: User): Promise<void> {
  await user.driver.click('button', 'New chat')
  await user.driver.type('dialog[open] input', peer.name)
  await user.driver.click('dialog[open] button', 'Start chat')
  await user.driver.see('main h2', peer.name)
  await write(user, `Hello from ${user.driver.name}`)
  await openChat(peer, user.name)
  await peer.driver.see('.message.in', `Hello from ${user.driver.name}`)
  await peer.driver.click('button', 'Accept')
  await write(peer, 'Hello from Chromium')
  await user.driver.see('.message.in', 'Hello from Chromium')
}

async function exchangePictures(
  t: Test,
  user: User,
  { peer, photo }: Scene,
  { scrambles }: { readonly scrambles: boolean },
): Promise<void> {
  for (const [from, to] of [
    [user, peer],
    [peer, user],
  ] as const) {
    const isOriginal = scrambles && from === user
    await from.driver.type('main input[type=file]', photo)
    await from.driver.see('dialog[open]', isOriginal ? 'reducing pictures' : 'Send the original')
    if (from === user) await saveScreenshot(user, 'send-picture')
    await from.driver.click('dialog[open] button', 'Send')
    await showReceivedPicture(to)
  }
  const size = await peer.driver.evaluate((selector) => {
    const picture = document.querySelector<HTMLImageElement>(selector)
    return [picture?.naturalWidth, picture?.naturalHeight]
  }, receivedPicture)
  t.strictSame(size, scrambles ? [1_600, 2_500] : [1_280, 2_000], 'the size that arrives')
  for (const to of [peer, user]) {
    const shown = await shownQuarters(to, peer, receivedPicture)
    t.strictSame(differences(shown, turned), [], `the colours that ${to.driver.name} shows`)
  }
}

async function sendCameraFiles(
  t: Test,
  user: User,
  { peer, heic, video }: Scene,
  { scrambles }: { readonly scrambles: boolean },
): Promise<void> {
  const { driver } = user
  await driver.type('main input[type=file]', heic)
  await driver.see('dialog[open] img')
  await driver.click('dialog[open] button', 'Send')
  await peer.driver.click('.message.in [aria-label^="Download the picture"]')
  const photo = '.message.in:last-child .open img'
  await peer.driver.see(photo)
  t.strictSame(differences(await coloursOf(peer.driver, photo), turned), [], 'the HEIC photo')

  await driver.type('main input[type=file]', video)
  if (scrambles) {
    await driver.see('dialog[open]', 'This browser cannot reduce this video.')
    await saveScreenshot(user, 'trim')
    await driver.click('dialog[open] button', 'Trim')
  }
  await driver.see('dialog[open]', 'Reduced from 12')
  await driver.click('dialog[open] button', 'Send')
  await driver.see('.message.out .video', 'clip.mp4')
  const { facts, colours } = await playLastVideo(peer.driver, 'clip.mp4')
  t.strictSame(facts, { size: [180, 320], seconds: scrambles ? 3 : 4, hasSound: true })
  t.strictSame(differences(colours, turned), [], 'the video')
}

const receivedPicture = '.message.in .picture img:not(.preview)'

/** Downloads the received picture with a click, unless the page is faster, and waits until it is decoded. */
function showReceivedPicture({ driver }: User): Promise<void> {
  return driver.waitFor((selector) => {
    document.querySelector<HTMLElement>('.message.in [aria-label^="Download the picture"]')?.click()
    const picture = document.querySelector<HTMLImageElement>(selector)
    return picture?.complete && picture.naturalWidth > 0
  }, receivedPicture)
}

/** Measures a picture in a screenshot, which shows what the user sees even if the page cannot read a canvas. */
async function shownQuarters({ driver }: User, peer: User, selector: string): Promise<number[][]> {
  const locate = async (selector: string, scrolls: boolean) => {
    const picture = document.querySelector<HTMLImageElement>(selector)
    if (picture === null) throw new Error(`${selector} is missing.`)
    await picture.decode()
    if (scrolls) picture.scrollIntoView({ block: 'center' })
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))
    const { x, y, width, height } = picture.getBoundingClientRect()
    return { x, y, width, height, pageWidth: innerWidth }
  }
  // The chat follows its last message, which may still grow. So the picture can move away again.
  for (let attempt = 0; attempt < 20; attempt++) {
    const area = await driver.evaluate(locate, selector, true)
    const screenshot = await driver.screenshot()
    const { y } = await driver.evaluate(locate, selector, false)
    if (y === area.y && y >= 0) return measureQuarters(peer.driver, screenshot, area)
  }
  throw new Error(`${selector} does not stay in view.`)
}

async function reload(t: Test, user: User): Promise<void> {
  await user.driver.reload()
  await user.driver.see('.message.in', 'Hello from Chromium')
  await t.resolves(showReceivedPicture(user), 'the chat is there after a reload')
  await saveScreenshot(user, 'chat')
}

async function setProfilePicture(
  t: Test,
  user: User,
  { peer, photo, square }: Scene,
  { scrambles }: { readonly scrambles: boolean },
): Promise<void> {
  const { driver } = user
  if (scrambles) {
    await driver.click('.who')
    await driver.click('button', 'Scan a QR code')
    await driver.see('[role=alert]', 'reading QR codes. Compare the digits instead.')
    await saveScreenshot(user, 'scan')
    await driver.click('dialog[open] button', 'Close')
  }
  await driver.click('button', 'Settings')
  await driver.click('[role=tab]', 'Profile')
  await driver.type('.own-profile input[type=file]', photo)
  if (scrambles) {
    await driver.see('.own-profile [role=alert]', 'Choose a square JPEG')
    await saveScreenshot(user, 'profile')
    await driver.type('.own-profile input[type=file]', square)
  }
  await driver.see('.own-profile img.avatar')
  await driver.click('dialog[open] button', 'Close')
  await write(user, 'This is me')
  await peer.driver.see('.who img.avatar')
  const shown = await shownQuarters(peer, peer, '.who img.avatar')
  t.strictSame(differences(shown, scrambles ? quarters : turned), [], 'the profile picture arrives')
}

/** Uses the checklist, the notes, the contact picker, a group's picture and the list of devices. */
async function firstSteps(t: Test, user: User, { peer, square }: Scene): Promise<void> {
  const { driver } = user
  await driver.see('nav.list', 'Keep your name safe')
  await driver.click('button', 'New chat')
  await driver.click('dialog[open] button', 'Notes to self')
  await driver.see('main h2', 'Notes to self')
  await write(user, 'example.org/menu שלום')
  await driver.see('.message.out [dir=rtl] a[href="https://example.org/menu"]')

  await driver.click('button', 'New chat')
  await driver.click('dialog[open] button', 'New group')
  await driver.click('dialog[open] .contact-picker input[type=checkbox]')
  await driver.type('dialog[open] input[name=title]', 'Duet')
  await driver.click('dialog[open] button', 'Create group')
  await driver.see('.who', 'Duet')
  await driver.see('.who', peer.name)
  await driver.click('.who')
  await driver.type('dialog[open] input[type=file]', square)
  await driver.see('dialog[open] img.avatar.group')
  await saveScreenshot(user, 'group')
  await driver.click('dialog[open] button', 'Close')

  await driver.click('button', 'Settings')
  await driver.click('[role=tab]', 'Devices')
  await t.resolves(driver.see('.device-name', 'In use since'), 'the first steps work')
  await driver.click('dialog[open] button', 'Close')
}

/** Saves a screenshot if `ROOKERY_SCREENSHOTS` names a folder. */
async function saveScreenshot({ driver }: User, subject: string): Promise<void> {
  const folder = process.env.ROOKERY_SCREENSHOTS
  if (folder === undefined) return
  mkdirSync(folder, { recursive: true })
  const name = `${driver.name}-${subject}.png`.replaceAll(' ', '-').toLowerCase()
  writeFileSync(join(folder, name), await driver.screenshot())
}
