/**
 * The fields that all rows share. A row is found by its `key`. It may also belong to a partition of its table (stored
 * as `shelf`), in which it has a position (stored as `place`).
 */
export interface Row {
  readonly key: string
  readonly shelf?: string
  /**
   * The position in the partition: an integer from 0, and 0 if absent (`positions.ts`). A partition is read by
   * descending position. Two rows rarely share one.
   */
  readonly place?: number
}
