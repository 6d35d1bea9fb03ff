/** The notice that `init`, `register` and its help show before a name is registered. */
export const publicNameNotice =
  'A registered name stays public for good, with its keys and dates, even after you retire it.'
