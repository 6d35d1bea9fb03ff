export const logLevels = ['error', 'warn', 'info', 'debug', 'silent'] as const
/** error: act; warn: watch; info: rare; debug: detail. */
export type LogLevel = (typeof logLevels)[number]
