/** Implements `rookery.traffic`, which controls the cover traffic and counts the data used. */
import { oneOfValidator, yesOrNo } from '../../proto/basics/input-validators.js'
import { type TrafficControl, trafficModes } from '../mixnet/traffic-modes.js'
import type { Traffic } from './rookery.js'
import { validateArgument } from './validate-calls.js'

export function createTrafficApi(control: TrafficControl): Traffic {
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
      control.setMode(
        validateArgument(oneOfValidator(trafficModes), mode, "'mode' of traffic.setMode()"),
      ),
    setHidden: (isHidden) =>
      control.setHidden(validateArgument(yesOrNo, isHidden, "'isHidden' of traffic.setHidden()")),
    noteActivity: () => control.noteActivity(),
  }
}
