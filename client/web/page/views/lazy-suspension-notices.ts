/** Loads the notices about suspended names when one is first shown. */
import { lazyComponent } from './lazy-component.js'

const load = () => import('./suspension-notices.js')

export const OwnSuspensionBanner = lazyComponent(async () => (await load()).OwnSuspensionBanner)
export const OwnSuspensionNotice = lazyComponent(async () => (await load()).OwnSuspensionNotice)
export const ContactSuspensionNotice = lazyComponent(
  async () => (await load()).ContactSuspensionNotice,
)
export const SuspensionParagraph = lazyComponent(async () => (await load()).SuspensionParagraph)
