export const logLevels = ['error', 'warn', 'info', 'debug', 'silent'] as const
/**
 * The log level. An `error` needs action, a `warn` is worth watching, `info` reports rare events, and `debug` adds
 * detail.
 */
export type LogLevel = (typeof logLevels)[number]
