// Generates the type declarations for the code that protobufjs creates from the schema. Its own tool, pbts, takes half
// a minute.
import protobuf from 'protobufjs'

const plainTypes = {
  bytes: 'Uint8Array',
  string: 'string',
  bool: 'boolean',
  uint32: 'number',
  uint64: 'number',
}

/**
 * Returns the text of a declaration file with every message and enum of a schema. Nested definitions are not supported.
 */
export function messageTypes(schema) {
  const { nestedArray } = protobuf.loadSync(schema).resolveAll()
  const parts = nestedArray.map((one) => (one instanceof protobuf.Enum ? enumOf : messageOf)(one))
  return ["import type protobuf from 'protobufjs/minimal.js'", ...parts].join('\n\n')
}

function enumOf({ name, values }) {
  const members = Object.entries(values).map(([key, value]) => `  ${key} = ${value},`)
  return [`export enum ${name} {`, ...members, '}'].join('\n')
}

/**
 * Declares one message. `$Properties` is what can be encoded. A decoded message also has the type `$Shape`, in which at
 * most one member of each `oneof` is set.
 */
function messageOf({ name, fieldsArray, oneofsArray }) {
  const choices = oneofsArray.filter((one) => !one.isProto3Optional)
  const kinds = choices.map((one) => `${one.name}?: ${one.oneof.map(quoted).join(' | ')}`)
  const properties = fieldsArray.map((field) => `${field.name}?: ${typeOf(field)} | null`)
  const others = fieldsArray.filter((field) => !choices.includes(field.partOf))
  const shape = others.map((field) => `${field.name}?: ${typeOf(field, '$Shape')} | null`)
  const chosen = choices.map((choice) => ` & (${shapesOf(choice, fieldsArray).join(' | ')})`)
  return `export class ${name} {
  constructor(properties?: ${name}.$Properties)
${lines([...fieldsArray.map(memberOf), ...kinds], '  ')}
  static encode(message: ${name}.$Properties, writer?: protobuf.Writer): protobuf.Writer
  static decode(from: protobuf.Reader | Uint8Array, length?: number): ${name} & ${name}.$Shape
}
export namespace ${name} {
  interface $Properties {
${lines([...properties, ...kinds], '    ')}
  }
  type $Shape = {
${lines(shape, '    ')}
  }${chosen.join('')}
}`
}

/** Declares a field of the message's class. A field that has a default value is always present. */
function memberOf(field) {
  const isAbsent = !field.repeated && (field.partOf || field.resolvedType instanceof protobuf.Type)
  return isAbsent ? `${field.name}?: ${typeOf(field)} | null` : `${field.name}: ${typeOf(field)}`
}

function shapesOf({ name, oneof }, fields) {
  const shapeOf = (chosen) => {
    const members = oneof.map((one) =>
      one === chosen?.name ? `${one}: ${typeOf(chosen, '$Shape')}` : `${one}?: null`,
    )
    return `{ ${name}?: ${chosen ? quoted(chosen.name) : 'undefined'}; ${members.join('; ')} }`
  }
  return [undefined, ...fields.filter((field) => oneof.includes(field.name))].map(shapeOf)
}

function typeOf({ name, type, resolvedType, repeated, map }, part = '$Properties') {
  const isMessage = resolvedType instanceof protobuf.Type
  const found = isMessage
    ? `${resolvedType.name}.${part}`
    : (resolvedType?.name ?? plainTypes[type])
  if (found === undefined || map) throw new Error(`${name}: no ${map ? 'maps' : type}`)
  return repeated ? `${found}[]` : found
}

const quoted = (text) => `'${text}'`
const lines = (members, indent) => members.map((one) => `${indent}${one}`).join('\n')
