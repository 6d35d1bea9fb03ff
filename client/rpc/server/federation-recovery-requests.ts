/** The methods with which the user decides about a recovery of the federation. Each returns the new state. */

import { ownerParameters } from './common-parameters.js'
import { defineMethod } from './define-method.js'
import { optionalParameter, text, timeoutMs } from './parameters.js'

export const federationRecoveryRequests = {
  'federationRecovery.status': defineMethod({}, (_, { rookery }) =>
    rookery.federationRecovery.status(),
  ),
  'federationRecovery.check': defineMethod(
    { invite: optionalParameter(text), name: optionalParameter(text), timeoutMs },
    (options, { rookery }) => rookery.federationRecovery.check(options),
  ),
  'federationRecovery.accept': defineMethod(
    { fingerprint: text, timeoutMs },
    ({ fingerprint, ...options }, { rookery }) =>
      rookery.federationRecovery.accept(fingerprint, options),
  ),
  'federationRecovery.acceptName': defineMethod({ name: text }, ({ name }, { rookery }) =>
    rookery.federationRecovery.acceptName(name),
  ),
  'federationRecovery.repeatChanges': defineMethod(
    { name: text, invitation: optionalParameter(text), ...ownerParameters },
    ({ name, ...options }, { rookery }) => rookery.federationRecovery.repeatChanges(name, options),
  ),
}
