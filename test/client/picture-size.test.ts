/**
 * Tests reading the size of a picture from the headers of files that Pillow wrote. All are 300 pixels wide and 200
 * high.
 */
import t from 'tap'
import { parsePictureDimensions } from '../../client/messaging/files/picture-size.js'

/** The file headers. The tables of the JPEG files are removed. */
const heads = [
  ['PNG', 'iVBORw0KGgoAAAANSUhEUgAAASwAAADI'],
  ['GIF', 'R0lGODdhLAHIAIEA'],
  ['WebP, lossy', 'UklGRsIAAABXRUJQVlA4ILYAAACQEACdASosAcgAP3E='],
  ['WebP, lossless', 'UklGRiQAAABXRUJQVlA4TBgAAAAvK8ExAAdQjyLXo/8='],
  ['WebP, with more in it', 'UklGRgIBAABXRUJQVlA4WAoAAAAIAAAAKwEAxwAAVlA='],
  ['JPEG', '/9j/4AAQSkZJRgABAQAAAQABAAD/wAARCADIASwDASI='],
  ['JPEG, progressive', '/9j/4AAQSkZJRgABAQAAAQABAAD/wgARCADIASwDASI='],
  [
    'JPEG, of a camera held sideways',
    '/9j/4AAQSkZJRgABAQAAAQABAAD/4QAuRXhpZgAATU0AKgAAAAgAAgEPAAIAAAACQQAAAAESAAMAAAABAAYAAAAAAAD/wAARCAEsAMgDASI=',
  ],
] as const

t.test('reads the size of each format, and never a wrong size from a truncated header', (t) => {
  for (const [kind, base64] of heads) {
    const head = Buffer.from(base64, 'base64')
    t.strictSame(parsePictureDimensions(head), { width: 300, height: 200 }, kind)
    for (let end = 0; end < head.length; end++) {
      const size = parsePictureDimensions(head.subarray(0, end))
      if (size !== undefined)
        t.strictSame(size, { width: 300, height: 200 }, `${kind}, ${end} bytes`)
    }
  }
  t.end()
})

t.test('returns no size for other data, or for impossible dimensions', (t) => {
  const endless = Buffer.from('89504e470d0a1a0a0000000d49484452ffffffff00000001', 'hex')
  const flat = Buffer.from('89504e470d0a1a0a0000000d494844520000000100000000', 'hex')
  for (const head of [endless, flat, Buffer.from('Green tea, as every morning')]) {
    t.equal(parsePictureDimensions(head), undefined)
  }
  t.end()
})
