/** Generates client/rpc/server/answer-schemas.ts, which holds the result types of `rookery serve` as JSON Schema. */
import { fileURLToPath } from 'node:url'
import ts from 'typescript-5'
import { repositoryFile } from './vectors.js'

export const schemasFile = repositoryFile('client/rpc/server/answer-schemas.ts')
const typesFile = fileURLToPath(repositoryFile('client/rpc/server/answer-types.ts'))

interface Schema {
  readonly [word: string]: unknown
}

const nothing: Schema = { not: {} }

/** Returns the source of the generated module. */
export function makeAnswerSchemas(): string {
  const program = ts.createProgram([typesFile], {
    module: ts.ModuleKind.NodeNext,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    lib: ['lib.es2023.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts'],
    types: ['node'],
    skipLibCheck: true,
    strict: true,
    exactOptionalPropertyTypes: true,
  })
  const checker = program.getTypeChecker()
  const source = program.getSourceFile(typesFile)
  const module = source && checker.getSymbolAtLocation(source)
  if (module === undefined) throw new Error(`${typesFile} exports nothing`)
  const types = checker.getExportsOfModule(module)
  const schemas = createSchemas(checker)
  /** Returns the name and type of each property of a type that the module exports. */
  const schemasOf = (name: string) => {
    const type = types.find((one) => one.name === name)
    if (type === undefined) throw new Error(`There is no type ${name}`)
    const properties = checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(type))
    return properties.map((one) => [one.name, checker.getTypeOfSymbol(one)] as const)
  }
  const objects = schemasOf('SharedResultObjects').map(
    ([name, type]) => [name, schemas.name(name, type)] as const,
  )
  const sorted = (name: string) =>
    schemasOf(name)
      .map(([property, type]) => [property, schemas.of(type, property)] as const)
      .sort(([one], [other]) => (one < other ? -1 : 1))
  const lines = (name: string, entries: readonly (readonly [string, Schema])[]) => [
    `export const ${name}: Schemas = {`,
    ...entries.map(([key, schema]) => `  ${JSON.stringify(key)}: ${JSON.stringify(schema)},`),
    '}',
  ]
  return [
    '/** Generated from answer-types.ts. After changing that file, build and run dist/test/support/make-answer-schemas.js. */',
    "import type { JsonSchema } from './parameters.js'",
    '',
    'type Schemas = Readonly<Record<string, JsonSchema>>',
    '',
    ...lines('objectSchemas', objects),
    ...lines('answerSchemas', sorted('Answers')),
    ...lines('notificationSchemas', sorted('Notifications')),
    '',
  ].join('\n')
}

function createSchemas(checker: ts.TypeChecker) {
  const names = new Map<string, string>()

  /** @param where The location of the type, for the error about a type that JSON cannot represent. */
  function of(type: ts.Type, where: string): Schema {
    const schema = plainSchema(type, where)
    const name = names.get(JSON.stringify(schema))
    return name === undefined ? schema : { $ref: `#/components/schemas/${name}` }
  }

  function plainSchema(type: ts.Type, where: string): Schema {
    const { flags } = type
    if (flags & ts.TypeFlags.Unknown) return {}
    if (flags & ts.TypeFlags.Never) return nothing
    if (flags & ts.TypeFlags.StringLike && !type.isStringLiteral()) return { type: 'string' }
    if (flags & ts.TypeFlags.Number) return { type: 'number' }
    if (flags & ts.TypeFlags.Boolean) return { type: 'boolean' }
    if (type.isStringLiteral() || type.isNumberLiteral()) return { enum: [type.value] }
    if (flags & ts.TypeFlags.BooleanLiteral) {
      return { enum: [checker.typeToString(type) === 'true'] }
    }
    if (type.isUnion()) return unionSchema(type.types, where)
    if (checker.isArrayType(type)) {
      const [item] = checker.getTypeArguments(type as ts.TypeReference)
      if (item !== undefined) return { type: 'array', items: of(item, `${where}[]`) }
    }
    const isPlain = type.getCallSignatures().length === 0 && !isOfPlatform(type)
    if (flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) && isPlain) {
      return objectSchema(type, where)
    }
    throw new Error(`${where} is no JSON: ${checker.typeToString(type)}`)
  }

  function unionSchema(types: readonly ts.Type[], where: string): Schema {
    const there = types.filter(({ flags }) => !(flags & ts.TypeFlags.Undefined))
    // Drop the type of an empty list, which the other list types of the union already cover.
    const schemas = there.map((one) => of(one, where)).filter(({ items }) => items !== nothing)
    const distinct = [...new Map(schemas.map((one) => [JSON.stringify(one), one])).values()]
    const values = distinct.map((one) => one.enum)
    const isEnum = values.every(Array.isArray)
    if (isEnum && values.flat().includes(true) && values.flat().includes(false)) {
      if (values.length === 2) return { type: 'boolean' }
    }
    if (isEnum) return { enum: values.flat().sort() }
    const texts = distinct.map((one) => JSON.stringify(one)).sort()
    // The variants are sorted, because the compiler orders them by which it has seen first.
    return texts.length === 1 ? { ...distinct[0] } : { anyOf: texts.map((one) => JSON.parse(one)) }
  }

  function objectSchema(type: ts.Type, where: string): Schema {
    const all = checker.getPropertiesOfType(type).map((one) => {
      const found = checker.getTypeOfSymbol(one)
      const mayLack = found.isUnion() && found.types.some(isUndefined)
      const isOptional =
        mayLack || isUndefined(found) || (one.flags & ts.SymbolFlags.Optional) !== 0
      return { name: one.name, found, isOptional }
    })
    const there = all.filter(({ found }) => !isUndefined(found))
    const required = there.filter(({ isOptional }) => !isOptional).map(({ name }) => name)
    const values = type.getStringIndexType()
    return {
      type: 'object',
      ...(there.length > 0 && {
        properties: Object.fromEntries(
          there.map(({ name, found }) => [name, of(found, `${where}.${name}`)]),
        ),
      }),
      ...(required.length > 0 && { required: required.sort() }),
      ...(values && { additionalProperties: of(values, `${where}[…]`) }),
    }
  }

  return {
    of,
    /** Names a schema, so that all later occurrences of it become references. */
    name(name: string, type: ts.Type): Schema {
      const schema = plainSchema(type, name)
      names.set(JSON.stringify(schema), name)
      return schema
    },
  }
}

function isUndefined({ flags }: ts.Type): boolean {
  return (flags & ts.TypeFlags.Undefined) !== 0
}

/** Whether a type is a platform object that JSON cannot represent, such as bytes, a date or a map. */
function isOfPlatform(type: ts.Type): boolean {
  return (type.getSymbol()?.declarations ?? []).some(
    (one) =>
      ts.isInterfaceDeclaration(one) && one.getSourceFile().fileName.includes('/node_modules/'),
  )
}
