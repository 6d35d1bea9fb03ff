/** The entry `rookery/browser/pictures`: prepares pictures for `sendFile`. Load it when the user attaches one. */
export { withoutDetails } from '../messaging/files/picture-details/without-details.js'
export { drawWithin, previewLimits, sizeWithin } from './chats/picture-limits.js'
export { decodePicture } from './page/decode-picture.js'
