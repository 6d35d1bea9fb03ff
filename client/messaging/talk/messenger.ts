/** Keeps the documented import path `dist/client/messaging/talk/messenger.js` working. */
export * from '../messenger.js'
