/** Lets tests check real results and notifications against the schema of `rookery serve`. */
import Schema from 'typebox/schema'
import { buildOpenRpcDocument } from '../../client/rpc/server/schema.js'

const { methods, components, 'x-notifications': notifications } = buildOpenRpcDocument()
const checkOf = (schema: object) => Schema.Compile({ ...schema, components })
const ofAnswers = new Map(methods.map(({ name, result }) => [name, result.schema]))
const ofNotifications = new Map(notifications.map(({ name, params }) => [name, params]))

/** @throws Error If the result violates the schema of its method. */
export function expectAnswer(method: string, answer: unknown): void {
  expectFit(`The answer of ${method}`, ofAnswers.get(method), answer)
}

/** @throws Error If the parameters violate the schema of the notification. */
export function expectNotification(method: string, params: unknown): void {
  expectFit(`The notification ${method}`, ofNotifications.get(method), params)
}

function expectFit(what: string, schema: object | undefined, value: unknown): void {
  if (schema === undefined) throw new Error(`${what} has no schema.`)
  const [, errors] = checkOf(schema).Errors(value)
  if (errors.length === 0) return
  throw new Error(`${what} does not fit: ${JSON.stringify(errors)} in ${JSON.stringify(value)}`)
}
