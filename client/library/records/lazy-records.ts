/** Loads the code for records and signatures on first use, because most users have none. */
import type { CallOptions } from '../../core/connect.js'
import type { NameQueries } from '../interface/records.js'
import type { ActiveName, ActiveNameDeps } from '../messenger/active-name.js'
import type { Rookery } from '../rookery.js'
import { ownRecordsSettingOf } from './own-records-setting.js'
import type { Publisher } from './publisher.js'

interface RecordsApi extends NameQueries, Pick<Rookery, 'records' | 'sign'> {
  /** Renews the records of one of the user's names, if it has any and they are due. */
  renewRecords(name: string, call?: CallOptions): Promise<void>
}

export function createLazyRecordsApi(activeName: ActiveName, deps: ActiveNameDeps): RecordsApi {
  let loaded: Publisher | undefined
  let isResumed = false
  const publisher = async (): Promise<Publisher> => {
    const module = await import('./publisher.js')
    loaded ??= new module.Publisher(activeName, deps)
    return loaded
  }
  const queries = async (): Promise<NameQueries> => {
    const { createNameQueries } = await import('./name-queries.js')
    return createNameQueries(activeName.requireClient(), deps.place, activeName.timeoutMs)
  }
  const hasRecords = (name: string): boolean => !!deps.place.setting(ownRecordsSettingOf(name))
  const renewRecords: RecordsApi['renewRecords'] = async (name, call) => {
    if (hasRecords(name)) await (await publisher()).renewIfDue(name, call)
  }
  const resume = (): void => {
    const { name = '' } = activeName
    isResumed = hasRecords(name)
    if (isResumed) void publisher().then((one) => one.keepRenewing(name))
  }
  // A program may never open its messenger. A command that does not has no passphrase.
  if (deps.command === undefined) resume()
  activeName.addBackgroundTask({
    resume,
    async settle(timeoutMs, signal) {
      if (isResumed) await renewRecords(activeName.requireName(), { timeoutMs, signal })
    },
    close: async () => loaded?.close(),
  })
  return {
    renewRecords,
    resolve: async (...given) => (await queries()).resolve(...given),
    async *watch(...given) {
      yield* (await queries()).watch(...given)
    },
    verify: async (...given) => (await queries()).verify(...given),
    sign: async (...given) => (await publisher()).sign(...given),
    records: {
      set: async (...given) => (await publisher()).set(...given),
      add: async (...given) => (await publisher()).add(...given),
      remove: async (...given) => (await publisher()).remove(...given),
      renew: async (...given) => (await publisher()).renew(...given),
    },
  }
}
