/** Loads the messengers of released versions, to simulate users who have not upgraded. */
import { randomUUID } from 'node:crypto'
import { createReadStream, existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { createGunzip } from 'node:zlib'
import tar from 'tar-stream'
import { ClientError } from '../../../client/core/errors.js'
import type { openMessenger } from '../../../client/messaging/messenger.js'
import { repositoryFile } from '../../support/vectors.js'
import { Device, register, type World } from './people.js'

type Version = '2cf1d87' | 'f24a687' | 'cc07c4f'

export async function loadReleasedMessenger(
  version: Version = '2cf1d87',
): Promise<typeof openMessenger> {
  // Below node_modules, the released code finds the packages that are installed here, so these tests need no registry.
  const unpacked = repositoryFile(`node_modules/.cache/rookery-${version}/`)
  const complete = new URL('complete', unpacked)
  if (!existsSync(complete)) {
    await unpack(version, unpacked)
    writeFileSync(complete, '')
  }
  const load = (path: string) => import(new URL(`package/dist/client/${path}`, unpacked).href)
  const open: typeof openMessenger = (await load('messaging/talk/messenger.js')).openMessenger
  const EarlierError: typeof ClientError = (await load('core/errors.js')).ClientError
  // The released code recognises a node's refusal only by its own error class.
  const convert = (error: unknown): never => {
    throw error instanceof ClientError
      ? new EarlierError(error.code, error.message, error.details)
      : error
  }
  return ({ mail, ...options }) =>
    open({
      ...options,
      mail: {
        ...mail,
        addressee: (...request) => mail.addressee(...request).catch(convert),
        postInOrder: (...request) => mail.postInOrder(...request).catch(convert),
      },
    })
}

/**
 * Unpacks a release. Each file is written atomically, because another test process may be unpacking or importing at the
 * same time.
 */
async function unpack(version: Version, unpacked: URL): Promise<void> {
  const archive = createReadStream(repositoryFile(`test/fixtures/rookery-${version}.tgz`))
  const temporary = new URL(randomUUID(), unpacked)
  for await (const entry of archive.pipe(createGunzip()).pipe(tar.extract())) {
    const content = await buffer(entry)
    if (!/^package\/(package\.json|dist\/(client|proto|packages)\/.*\.js)$/.test(entry.header.name))
      continue
    const file = new URL(entry.header.name, unpacked)
    mkdirSync(new URL('.', file), { recursive: true })
    // protobufjs has one global table of schemas, in which the released schema must not replace the current one.
    writeFileSync(temporary, String(content).replaceAll('roots["rookery"]', `roots["${version}"]`))
    renameSync(temporary, file)
  }
}

/** Registers a name with `count` devices that all run `program`, and opens them. */
export async function openReleasedDevices(
  place: World,
  name: string,
  program: typeof openMessenger,
  count = 1,
): Promise<Device[]> {
  const devices = Array.from({ length: count }, () => new Device(place, name))
  register(place, name, devices, 1)
  for (const device of devices) {
    device.program = program
    await device.open()
  }
  return devices
}

/** Restarts the device with the current messenger, keeping its store. */
export async function upgradeClient(device: Device): Promise<void> {
  await device.messenger.close()
  device.program = (await import('../../../client/messaging/messenger.js')).openMessenger
  await device.open()
}
