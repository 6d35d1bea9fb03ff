/** The methods for the traffic mode and the amount of data used. */
import { ClientError, trafficModes } from '../../library/helpers.js'
import type { Traffic, TrafficMode } from '../../library/index.js'
import { defineMethod } from './define-method.js'
import { enumParameter } from './parameters.js'

export interface TrafficData {
  readonly mode?: TrafficMode
  readonly sentBytes?: number
  readonly receivedBytes?: number
}

export const trafficRequests = {
  'traffic.show': defineMethod({}, async (_, { rookery }) => trafficToJson(rookery.traffic)),
  'traffic.set': defineMethod(
    { mode: enumParameter(trafficModes) },
    async ({ mode }, { rookery }) => {
      const { traffic, client } = rookery
      if (traffic === undefined) {
        throw client === undefined
          ? new ClientError('unreachable', 'This home is not connected to its federation.')
          : new ClientError('invalid-input', 'A nym-client has no traffic modes.')
      }
      traffic.setMode(mode)
      return trafficToJson(traffic)
    },
  ),
  'traffic.noteActivity': defineMethod({}, async (_, { rookery }) => {
    rookery.traffic?.noteActivity()
    return {}
  }),
}

function trafficToJson(traffic: Traffic | undefined): TrafficData {
  if (traffic === undefined) return {}
  const { mode, sentBytes, receivedBytes } = traffic
  return { mode, sentBytes, receivedBytes }
}
