/** The entry `rookery/browser/pictures`: prepares pictures for `sendFile`. Load it when the user attaches one. */
export { stripMetadata } from '../messaging/files/picture-details/strip-metadata.js'
export {
  previewLimits,
  renderWithinLimits,
  scaleDownToLongestSide,
} from './chats/picture-limits.js'
export { decodePicture } from './page/decode-picture.js'
