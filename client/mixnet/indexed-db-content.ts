import { type DatabaseContent, registrationStores, type StoreContent } from './identity-content.js'

/** Reads a whole database. Returns undefined if no database has that name. */
export async function readDatabase(
  factory: IDBFactory,
  name: string,
): Promise<DatabaseContent | undefined> {
  const known = (await factory.databases()).find((info) => info.name === name)
  if (known === undefined) return undefined
  const database = await awaitRequest(factory.open(name))
  try {
    const stores: StoreContent[] = []
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName)
      const [keys, values] = await Promise.all([
        awaitRequest(store.getAllKeys()),
        awaitRequest<unknown[]>(store.getAll()),
      ])
      stores.push({
        name: storeName,
        rows: keys.map((key, index) => [String(key), values[index]] as const),
      })
    }
    return { name, version: database.version, stores }
  } finally {
    database.close()
  }
}

/** Creates a database with this content. The database must not exist yet. */
export async function createDatabaseWithContent(
  factory: IDBFactory,
  content: DatabaseContent,
): Promise<void> {
  const request = factory.open(content.name, content.version)
  request.onupgradeneeded = () => {
    for (const { name, rows } of content.stores) {
      const store = request.result.createObjectStore(name)
      for (const [key, value] of rows) store.put(value, key)
    }
  }
  const database = await awaitRequest(request)
  database.close()
}

/** Writes all rows of this content into an existing database that has the same object stores. */
export async function putRowsInExistingDatabase(
  factory: IDBFactory,
  content: DatabaseContent,
): Promise<void> {
  const database = await awaitRequest(factory.open(content.name))
  try {
    const names = content.stores.map(({ name }) => name)
    const transaction = database.transaction(names, 'readwrite')
    const writing = content.stores.flatMap(({ name, rows }) =>
      rows.map(([key, value]) => awaitRequest(transaction.objectStore(name).put(value, key))),
    )
    await Promise.all(writing)
  } finally {
    database.close()
  }
}

/** Deletes the gateway registration from a client's database. The next client keeps the keys, and registers again. */
export async function deleteGatewayRegistration(factory: IDBFactory, name: string): Promise<void> {
  const database = await awaitRequest(factory.open(name))
  try {
    const transaction = database.transaction(registrationStores, 'readwrite')
    await Promise.all(
      registrationStores.map((one) => awaitRequest(transaction.objectStore(one).clear())),
    )
  } finally {
    database.close()
  }
}

/** Deletes a database if it exists. Waits until all connections to it are closed. */
export async function removeDatabase(factory: IDBFactory, name: string): Promise<void> {
  await awaitRequest(factory.deleteDatabase(name))
}

function awaitRequest<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}
