/**
 * Deliberate bugs that the simulator enables to prove that it can detect them. Each breaks a rule of
 * docs/protocol/orders.md. Production code never sets the parameter that enables one.
 */
export const orderFaults = [
  'orders-in-arrival-order',
  'orders-by-node-keys',
  'suspension-blocks-updates',
  'far-future-orders',
  'orders-ranked-by-time',
  'old-orders-from-strangers',
] as const

/** These bugs break a rule of docs/protocol/old-keys.md. They show only in worlds that also have checkpoints. */
export const oldOrderFaults = [
  'old-orders-after-checkpoint',
  'keeps-forged-orders',
  'seals-without-orders',
] as const

export type OrderFault = (typeof orderFaults)[number] | (typeof oldOrderFaults)[number]
