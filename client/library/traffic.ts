/** Implements `rookery.traffic`, which controls the cover traffic and counts the data used. */
import { oneOf, yesOrNo } from '../../proto/basics/input-kinds.js'
import { type TrafficControl, trafficModes } from '../mixnet/traffic-modes.js'
import { takeInput } from './checked-calls.js'
import type { Traffic } from './rookery.js'

export function trafficOf(control: TrafficControl): Traffic {
  return {
    get mode() {
      return control.mode
    },
    get sentBytes() {
      return control.bytes.sentBytes
    },
    get receivedBytes() {
      return control.bytes.receivedBytes
    },
    setMode: (mode) =>
      control.setMode(takeInput(oneOf(trafficModes), mode, "'mode' of traffic.setMode()")),
    setHidden: (isHidden) =>
      control.setHidden(takeInput(yesOrNo, isHidden, "'isHidden' of traffic.setHidden()")),
    noteActivity: () => control.noteActivity(),
  }
}
