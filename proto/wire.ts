/** The generated protobuf messages. Import them only through this file. */
export * from './generated/rookery.js'
