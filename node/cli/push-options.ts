/** Turns `--push` and `--push-service` into the node's Web Push configuration. */
import { quoteTruncated } from '../../proto/basics/truncate.js'
import type { PushConfig } from '../push/push-request.js'
import { type CliOptions, UsageError } from './options.js'

/**
 * Returns the Web Push configuration, or undefined if this node sends no push notifications.
 * @throws UsageError
 */
export function parsePushOptions(cliOptions: CliOptions): PushConfig | undefined {
  const contact = cliOptions.text('push')
  const services = cliOptions.list('push-service') ?? []
  if (contact !== undefined) {
    return {
      contact: parseOperatorContactUri(contact),
      services: services.map((one) => new URL(one).origin),
    }
  }
  if (services.length === 0) return undefined
  throw new UsageError('--push-service needs --push.')
}

/**
 * Returns the operator's contact as a `mailto:` or `https:` URI, as RFC 8292 specifies. Some push services refuse
 * anything else.
 */
function parseOperatorContactUri(text: string): string {
  if (/^[^\s@:/?#]+@[^\s@:/?#]+\.[^\s@:/?#]+$/.test(text)) return `mailto:${text}`
  if (URL.canParse(text) && new URL(text).protocol === 'https:') return text
  throw new UsageError(
    `--push must be an e-mail address or an https:// page, not ${quoteTruncated(text)}.`,
  )
}
