/** Loads most of `rookery.devices` on first use. A page needs only `requests` and `bringing` at its start. */
import type { Devices } from '../interface/devices.js'
import { pendingDeviceRequests } from './device-requests.js'
import type { createDevicesApi, DevicesDeps } from './devices.js'

export function createLazyDevicesApi(deps: DevicesDeps): Devices {
  const {
    activeName,
    place: { keys, memory },
    federationId,
  } = deps
  let loaded: ReturnType<typeof createDevicesApi> | undefined
  const load = async () => {
    const module = await import('./devices.js')
    loaded ??= module.createDevicesApi(deps)
    return loaded
  }
  return {
    requests: () => pendingDeviceRequests({ keys, memory, federationId }),
    async bringing() {
      const { messenger, history } = await activeName.getOrOpenMessaging()
      if (messenger.transfers.list().length === 0) return []
      const transfers = await history()
      transfers.resumeUnfinished()
      return transfers.list()
    },
    list: async (options) => (await load()).list(options),
    labels: async () => (await load()).labels(),
    rename: async (device, name) => (await load()).rename(device, name),
    request: async (name) => (await load()).request(name),
    joined: async (name, options) => (await load()).joined(name, options),
    add: async (code, options) => (await load()).add(code, options),
    remove: async (key, options) => (await load()).remove(key, options),
    lost: async (options) => (await load()).lost(options),
    toBring: async () => (await load()).toBring(),
    bring: async (device) => (await load()).bring(device),
    stopBringing: async (device) => (await load()).stopBringing(device),
  }
}
