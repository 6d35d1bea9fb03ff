/**
 * Declares all loggers of a node. The context of a log line is an object. It must never contain sender tags, reply
 * blocks, keys, payloads, or who looked up whom (docs/protocol/peer-wire.md, "What nodes never share").
 */
import { pino } from 'pino'
import type { LogLevel } from './log-levels.js'

/** Writes one log line, with an optional context object and a message. */
interface LogMethod {
  (context: object, text: string): void
  (text: string): void
}

/** A logger. The interface is declared here so that programs that embed a node do not need pino's types. */
export interface Logger {
  readonly error: LogMethod
  readonly warn: LogMethod
  readonly info: LogMethod
  readonly debug: LogMethod
}

export interface Loggers {
  /** Logs startup, shutdown and faults. */
  readonly node: Logger
  /** Logs the state of the mixnet connection, and replies that could not be sent. */
  readonly mixnet: Logger
  /** Logs events that concern other nodes. */
  readonly peers: Logger
  /** Logs counts of client requests, never their content. `door` is the name of this part in log lines. */
  readonly door: Logger
  /** Logs the operator's requests. */
  readonly operator: Logger
}

/**
 * Creates the loggers of a node.
 * @param destination Receives the lines of JSON. The command sends them to stderr, like its notices.
 */
export function createLoggers(
  level: LogLevel,
  destination: { write(line: string): void },
): Loggers {
  const root = pino({ level, base: null }, destination)
  const part = (name: string) => root.child({ part: name })
  return {
    node: part('node'),
    mixnet: part('mixnet'),
    peers: part('peers'),
    door: part('door'),
    operator: part('operator'),
  }
}
