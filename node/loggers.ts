/**
 * Every logger of a node, declared in one place. Context is an object; what may never be in it: sender
 * tags, reply blocks, keys, payloads, or who asked for whom (docs/protocol/peer-wire.md, "What nodes never share").
 */
import { pino } from 'pino'
import type { LogLevel } from './log-levels.js'

/** Writes a line: what there is to know, if anything, and what it means. */
interface Say {
  (context: object, text: string): void
  (text: string): void
}

/** Declared here, so that programs which run a node need no types of the package behind it. */
export interface Logger {
  readonly error: Say
  readonly warn: Say
  readonly info: Say
  readonly debug: Say
}

export interface Loggers {
  /** Starting, stopping, faults. */
  readonly node: Logger
  /** The mixnet's state, and answers that could not leave. */
  readonly mixnet: Logger
  /** Other nodes, and what is known of them. */
  readonly peers: Logger
  /** Requests, counted and never shown. */
  readonly door: Logger
  /** What operators ask for. */
  readonly operator: Logger
}

/** @param destination where lines of JSON go; a program's notices go to stderr */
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
