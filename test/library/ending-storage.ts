/** Simulates a crash at any write to a home. */
import type { HomeStorage } from '../../client/library/homes/storage-location.js'

interface Ending {
  readonly place: HomeStorage
  /** Starts counting writes. */
  begin(): void
  /** Resolves when the first write beyond the allowed number is attempted. */
  readonly ended: Promise<'ended'>
}

/** Wraps a storage so that it hangs after `writes` writes, as if the program had been killed. */
export function endingAfter(writes: number, { keys, memory, ...place }: HomeStorage): Ending {
  let left = Number.POSITIVE_INFINITY
  let end = (_: 'ended') => {}
  const ended = new Promise<'ended'>((resolve) => {
    end = resolve
  })
  const counted =
    <Given extends readonly unknown[], Made>(write: (...given: Given) => Made | Promise<Made>) =>
    async (...given: Given): Promise<Made> => {
      if (left === 0) {
        end('ended')
        return new Promise<never>(() => {})
      }
      left -= 1
      return write(...given)
    }
  return {
    begin() {
      left = writes
    },
    ended,
    place: {
      ...place,
      keys: { ...keys, create: counted(keys.create), keep: counted(keys.keep) },
      memory: {
        ...memory,
        saveCertificate: counted(memory.saveCertificate),
        saveDraft: counted(memory.saveDraft),
        dropDraft: counted(memory.dropDraft),
      },
      saveSettings: counted(place.saveSettings),
    },
  }
}
