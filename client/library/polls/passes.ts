/**
 * The public interface of `rookery.passes`. With passes, a service admits each user of a federation once a day without
 * learning their name.
 */
import type { CallOptions } from '../../core/connect.js'

/** Options of `passes.create`. */
export interface PassServiceWishes extends CallOptions {
  /**
   * The number of days, starting today, for which the service has passes. Defaults to the maximum, which is 31, or less
   * in a large federation.
   */
  readonly days?: number
  /** The minimum age of a name, in days. Younger names get no pass. Defaults to 7. */
  readonly ageDays?: number
}

/** Options of `passes.draw`. */
export interface DrawOptions extends CallOptions {
  /**
   * Any time within the day (UTC) for which the pass is valid, in milliseconds since 1970. Defaults to now. The
   * federation's members see when a pass is obtained, and the service sees when it is used. If you obtain it on an
   * earlier day, they cannot match the two times.
   */
  readonly dayMs?: number
}

/**
 * Creates services and obtains anonymous daily passes for them. A service checks a pass with `verifyPass`, which needs
 * no Rookery.
 */
export interface Passes {
  /**
   * Creates a service. `what` describes what its passes are for; the federation's members and the users who obtain a
   * pass can read it.
   * @returns the text of the service file, which is needed to obtain and to check passes. Publish it where everyone
   *   gets the same file: a service that gave each visitor a different file could tell them apart.
   * @throws ClientError `invalid-input`, `no-name`, `refused` (a name can create only two services or polls a month),
   *   `no-quorum`
   */
  create(what: string, options?: PassServiceWishes): Promise<string>
  /**
   * Obtains the user's pass for a day, `rookery-pass:…`. Repeated calls for the same day return the same pass.
   * `serviceFile` is the text that `create` returned.
   * @throws ClientError `invalid-input`, `no-name`, `refused` (the user gets no pass), `no-quorum` (too few members
   *   answer)
   */
  draw(serviceFile: string, options?: DrawOptions): Promise<string>
}
