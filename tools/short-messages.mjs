// Makes browser bundles smaller by describing the protobuf messages as tables, instead of the long code that protobufjs
// generates.
import { join } from 'node:path'
import protobuf from 'protobufjs'

const numbers = new Set(['uint32', 'uint64', 'bool'])

/**
 * Returns an esbuild plugin that replaces proto/wire.js with the tables.
 * @param root the repository's root
 */
export function shortMessages(root) {
  const schema = join(root, 'proto/rookery.proto')
  return {
    name: 'short messages',
    setup({ onLoad }) {
      onLoad({ filter: /[/\\]dist[/\\]proto[/\\]wire\.js$/ }, () => {
        return { contents: tablesOf(schema), loader: 'js', watchFiles: [schema] }
      })
    },
  }
}

/** Returns the source of a module with the same exports as proto/wire.ts. */
function tablesOf(schema) {
  const { nestedArray } = protobuf.loadSync(schema).resolveAll()
  const parts = nestedArray.map((one) => {
    if (one instanceof protobuf.Enum)
      return `export const ${one.name} = ${JSON.stringify(one.values)}`
    if (!(one instanceof protobuf.Type) || one.nestedArray.length > 0) {
      throw new Error(`${one.name}: only messages and enums, none inside another`)
    }
    const fields = [...one.fieldsArray].sort((a, b) => a.id - b.id).map(fieldOf)
    return `export const ${one.name} = /* @__PURE__ */ message(() => [${fields.join(', ')}])`
  })
  const importedNames = 'field, message, oneOf, repeated'
  return [`import { ${importedNames} } from './short-wire.js'`, ...parts].join('\n')
}

function fieldOf({ id, name, type, resolvedType, repeated, map, partOf }) {
  const start = `${id}, ${JSON.stringify(name)}, ${typeOf(type, resolvedType)}`
  if (map) throw new Error(`${name}: no maps`)
  if (repeated) return `repeated(${start})`
  return partOf ? `oneOf(${JSON.stringify(partOf.name)}, ${start})` : `field(${start})`
}

function typeOf(type, resolvedType) {
  if (resolvedType instanceof protobuf.Type) return resolvedType.name
  if (resolvedType instanceof protobuf.Enum) return '"uint32"'
  if (numbers.has(type) || type === 'bytes' || type === 'string') return JSON.stringify(type)
  throw new Error(`No ${type}: see proto/short-wire.ts`)
}
