/** The policy with which a new federation begins. Later policies are recorded in its manifests. */

import type { FederationPolicy } from '../../proto/members/policy.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import { defaultRetentionMs } from '../mailboxes/settings.js'

export const defaultPolicy: FederationPolicy = {
  names: defaultNameGrammar,
  admissionBits: 18,
  quarantineMs: 30 * 86_400_000,
  retentionMs: defaultRetentionMs,
}
