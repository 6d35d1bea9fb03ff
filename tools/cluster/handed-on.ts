/** A pipe gives its passphrase once, and to this process: its children get it by pipes of their own. */
import type { ChildProcess } from 'node:child_process'
import { statSync } from 'node:fs'
import { passphraseBytesIn } from '../../client/platform/files/passphrase-file.js'

const flag = '--passphrase-file'
/** The first one behind stdin, stdout and stderr. */
const descriptor = 3

export interface HandedOn {
  /** As they are, but for a passphrase file that is none. */
  readonly args: readonly string[]
  /** What the child's `stdio` has besides. */
  readonly stdio: readonly 'pipe'[]
  give(child: ChildProcess): void
}

/** @param args of a child process */
export function handedOn(args: readonly string[]): HandedOn {
  const joined = args.findIndex((arg) => arg.startsWith(`${flag}=`))
  const at = joined === -1 ? args.indexOf(flag) + 1 : joined
  const file = joined === -1 ? args[at] : args[at]?.slice(flag.length + 1)
  const isGiven = joined !== -1 || at > 0
  if (!isGiven || file === undefined || statSync(file, { throwIfNoEntry: false })?.isFile()) {
    return { args, stdio: [], give: () => {} }
  }
  const content = passphraseBytesIn(file)
  const own = `/dev/fd/${descriptor}`
  return {
    args: args.with(at, joined === -1 ? own : `${flag}=${own}`),
    stdio: ['pipe'],
    give({ stdio }) {
      const pipe = stdio[descriptor]
      if (!pipe || !('end' in pipe)) throw new TypeError('It was started with this pipe')
      // A child that ends before it has read it says why itself.
      pipe.on('error', () => {})
      // Open, it would keep this process for as long as the child lives.
      pipe.end(content, () => pipe.destroy())
    },
  }
}
