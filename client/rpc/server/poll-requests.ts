/** The methods for polls and for service passes. */
import { resolve } from 'node:path'
import { dayOf, dayText } from '../../../proto/basics/days.js'
import { ageDaysMax, choicesMax, passDaysMax } from '../../library/helpers.js'
import { verifyPass } from '../../library/offline-polls.js'
import { expandedPath } from '../../platform/files/folders.js'
import { pollData } from '../answers/answer-data.js'
import { expectFree, writeTextAt } from './back-up.js'
import { type Kind, optional, text, texts, timeoutMs, wholeNumber, yesOrNo } from './parameters.js'
import { request } from './request.js'
import { dayMsIn, typedDayMs } from './typed-days.js'

const day: Kind<string> = {
  what: 'a day in UTC, such as 2027-01-31',
  schema: { type: 'string', format: 'date' },
  take: (value) => (typeof value === 'string' && dayMsIn(value) ? value : undefined),
}
const ageDays = optional(wholeNumber(0, ageDaysMax))

export const pollRequests = {
  'polls.checkAge': request({ ageDays, timeoutMs }, async (options, { rookery }) => {
    const warning = await rookery.polls.checkAge(options)
    if (warning === undefined) return {}
    const { code, lastDayMs, sentence } = warning
    return { warning: { code, lastDay: dayText(dayOf(lastDayMs)), sentence } }
  }),
  'polls.create': request(
    { question: text, choices: texts, lastDay: optional(day), ageDays, timeoutMs },
    async ({ question, choices, lastDay, ...options }, { rookery }) => {
      const wishes = {
        ...options,
        ...(lastDay !== undefined && { lastDayMs: typedDayMs(lastDay) }),
      }
      return pollData(await rookery.polls.create(question, choices, wishes))
    },
  ),
  'polls.open': request({ link: text, timeoutMs }, async ({ link, ...options }, { rookery }) =>
    pollData(await rookery.polls.open(link, options)),
  ),
  'polls.list': request({}, async (_, { rookery }) => ({
    polls: (await rookery.polls.list()).map(pollData),
  })),
  'polls.vote': request(
    { link: text, choice: wholeNumber(0, choicesMax - 1), isNow: optional(yesOrNo), timeoutMs },
    async ({ link, choice, ...options }, { rookery }) =>
      pollData(await rookery.polls.vote(link, choice, options)),
  ),
  'polls.count': request(
    { link: text, path: optional(text), replace: optional(yesOrNo) },
    async ({ link, path: typed, replace = false, ...options }, { rookery }) => {
      const place =
        typed === undefined ? undefined : { path: resolve(expandedPath(typed)), replace }
      if (place !== undefined) expectFree(place)
      const { count, file } = await rookery.polls.count(link, options)
      if (place !== undefined) await writeTextAt(place, file)
      return { ...count, ...(place && { file: place.path }) }
    },
  ),
  'passes.create': request(
    { what: text, days: optional(wholeNumber(1, passDaysMax)), ageDays, timeoutMs },
    async ({ what, ...options }, { rookery }) => ({
      service: await rookery.passes.create(what, options),
    }),
  ),
  'passes.draw': request(
    { service: text, day: optional(day), timeoutMs },
    async ({ service, day, ...options }, { rookery }) => ({
      pass: await rookery.passes.draw(service, {
        ...options,
        ...(day !== undefined && { dayMs: typedDayMs(day) }),
      }),
    }),
  ),
  'passes.check': request({ service: text, pass: text }, async ({ service, pass }) => ({
    id: await verifyPass(service, pass),
  })),
}
