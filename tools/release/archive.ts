/** Creates reproducible archives, whose bytes do not depend on when or by whom they are made. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import tar from 'tar-stream'

const readableByAll = 0o644

/**
 * Packs the files of a folder into a .tar.gz.
 * @param name the name of the archive's only folder
 * @param seconds the modification time of every file, in seconds since 1970
 */
export async function packFolderAsTarGz(
  folder: string,
  name: string,
  seconds: number,
): Promise<Buffer> {
  const pack = tar.pack()
  const packed = buffer(pack)
  const mtime = new Date(seconds * 1_000)
  for (const file of readdirSync(folder).sort()) {
    const header = { name: `${name}/${file}`, mode: readableByAll, mtime, uid: 0, gid: 0 }
    pack.entry(header, readFileSync(join(folder, file)))
  }
  pack.finalize()
  return compress(await packed)
}

export function compress(content: Uint8Array): Buffer {
  return gzipSync(content)
}
