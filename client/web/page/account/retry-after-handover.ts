import { ClientError, type Rookery } from '../../../library/browser.js'

/** Runs repeatable work on the current Rookery instance, and again on the next one if the page goes online or offline meanwhile. */
export async function retryAfterHandover<Result>(
  current: () => Promise<Rookery>,
  work: (rookery: Rookery) => Promise<Result>,
): Promise<Result> {
  for (;;) {
    const rookery = await current()
    try {
      return await work(rookery)
    } catch (error) {
      const isClosed = error instanceof ClientError && error.code === 'closed'
      if (!isClosed || (await current()) === rookery) throw error
    }
  }
}
