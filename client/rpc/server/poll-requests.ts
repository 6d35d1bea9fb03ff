/** The methods for polls and for service passes. */
import { resolve } from 'node:path'
import { formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import { inputLimits } from '../../library/helpers.js'
import { expandTilde } from '../../platform/files/folders.js'
import { pollToJson } from '../answers/json-results.js'
import { defineMethod } from './define-method.js'
import {
  optionalParameter,
  type ParameterType,
  text,
  texts,
  timeoutMs,
  wholeNumberParameter,
  yesOrNo,
} from './parameters.js'
import { parseDayMs, tryParseDayMs } from './typed-days.js'
import { assertWritableTarget, writeTextFile } from './write-backup.js'

const day: ParameterType<string> = {
  what: 'a day in UTC, such as 2027-01-31',
  schema: { type: 'string', format: 'date' },
  take: (value) => (typeof value === 'string' && tryParseDayMs(value) ? value : undefined),
}
const ageDays = optionalParameter(wholeNumberParameter(0, inputLimits.ageDaysMax))

export const pollRequests = {
  'polls.checkAge': defineMethod({ ageDays, timeoutMs }, async (options, { rookery }) => {
    const warning = await rookery.polls.checkAge(options)
    if (warning === undefined) return {}
    const { code, lastDayMs, sentence } = warning
    return { warning: { code, lastDay: formatDayAsIsoDate(utcDayNumberOf(lastDayMs)), sentence } }
  }),
  'polls.create': defineMethod(
    { question: text, choices: texts, lastDay: optionalParameter(day), ageDays, timeoutMs },
    async ({ question, choices, lastDay, ...options }, { rookery }) => {
      const pollOptions = {
        ...options,
        ...(lastDay !== undefined && { lastDayMs: parseDayMs(lastDay) }),
      }
      return pollToJson(await rookery.polls.create(question, choices, pollOptions))
    },
  ),
  'polls.open': defineMethod({ link: text, timeoutMs }, async ({ link, ...options }, { rookery }) =>
    pollToJson(await rookery.polls.open(link, options)),
  ),
  'polls.list': defineMethod({}, async (_, { rookery }) => ({
    polls: (await rookery.polls.list()).map(pollToJson),
  })),
  'polls.vote': defineMethod(
    {
      link: text,
      choice: wholeNumberParameter(0, inputLimits.choicesMax - 1),
      isNow: optionalParameter(yesOrNo),
      timeoutMs,
    },
    async ({ link, choice, ...options }, { rookery }) =>
      pollToJson(await rookery.polls.vote(link, choice, options)),
  ),
  'polls.count': defineMethod(
    { link: text, path: optionalParameter(text), replace: optionalParameter(yesOrNo) },
    async ({ link, path: typed, replace = false, ...options }, { rookery }) => {
      const target =
        typed === undefined ? undefined : { path: resolve(expandTilde(typed)), replace }
      if (target !== undefined) assertWritableTarget(target)
      const { count, file } = await rookery.polls.count(link, options)
      if (target !== undefined) await writeTextFile(target, file)
      return { ...count, ...(target && { file: target.path }) }
    },
  ),
  'passes.create': defineMethod(
    {
      what: text,
      days: optionalParameter(wholeNumberParameter(1, inputLimits.passDaysMax)),
      ageDays,
      timeoutMs,
    },
    async ({ what, ...options }, { rookery }) => ({
      service: await rookery.passes.create(what, options),
    }),
  ),
  'passes.draw': defineMethod(
    { service: text, day: optionalParameter(day), timeoutMs },
    async ({ service, day, ...options }, { rookery }) => ({
      pass: await rookery.passes.draw(service, {
        ...options,
        ...(day !== undefined && { dayMs: parseDayMs(day) }),
      }),
    }),
  ),
  'passes.check': defineMethod({ service: text, pass: text }, async ({ service, pass }) => {
    const { verifyPass } = await import('../../library/index.js')
    return { id: await verifyPass(service, pass) }
  }),
}
