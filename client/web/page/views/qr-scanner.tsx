/** Reads a QR code with the camera. The camera's frames never leave the page. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { translations } from '../i18n/translations.js'

const scanIntervalMs = 150
/** The longest side of a scanned frame, in pixels. It is enough for a code that fills half of the frame. */
const sideMax = 800

export function QrScanner({ onRead }: { readonly onRead: (text: string) => void }) {
  const { person } = translations.value
  const video = useRef<HTMLVideoElement>(null)
  const [isBlocked, setBlocked] = useState(false)
  useEffect(() => {
    const controller = new AbortController()
    scanCameraForQrCode(video.current, controller.signal).then(
      (text) => text !== undefined && onRead(text),
      () => setBlocked(true),
    )
    return () => controller.abort()
  }, [onRead])
  if (isBlocked) return <p role="alert">{person.noCamera}</p>
  return (
    <figure class="scanner">
      <video ref={video} muted playsInline />
      <figcaption>{person.scanning}</figcaption>
    </figure>
  )
}

/**
 * Scans camera frames until one contains a QR code.
 * @returns The code's text, or undefined if the scan was aborted first.
 * @throws If there is no camera, or access to it is denied.
 */
async function scanCameraForQrCode(
  video: HTMLVideoElement | null,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (video === null) return undefined
  const [stream, { default: decodeQR }] = await Promise.all([
    navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } }),
    import('qr/decode.js'),
  ])
  try {
    video.srcObject = stream
    await video.play()
    const canvas = document.createElement('canvas')
    const context = canvas.getContext('2d', { willReadFrequently: true })
    while (!signal.aborted && context !== null) {
      const scale = Math.min(1, sideMax / Math.max(video.videoWidth, video.videoHeight, 1))
      canvas.width = Math.max(1, Math.round(video.videoWidth * scale))
      canvas.height = Math.max(1, Math.round(video.videoHeight * scale))
      context.drawImage(video, 0, 0, canvas.width, canvas.height)
      try {
        return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height))
      } catch {
        // This frame contains no code.
      }
      await new Promise((resolve) => setTimeout(resolve, scanIntervalMs))
    }
    return undefined
  } finally {
    for (const track of stream.getTracks()) track.stop()
  }
}
