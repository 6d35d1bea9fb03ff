/** Reads a QR code with the camera. The camera's frames never leave the page. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { canReadCanvas } from '../../../library/browser.js'
import { canvasTranslations } from '../i18n/canvas-translations.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'

const scanIntervalMs = 150
/** The longest side of a scanned frame, in pixels. It is enough for a code that fills half of the frame. */
const sideMax = 800

interface QrScannerProps {
  readonly onRead: (text: string) => void
  /** What the user can do in a browser that cannot scan: compare the digits, or enter the code. */
  readonly instead: 'compare' | 'enter'
}

export function QrScanner({ onRead, instead }: QrScannerProps) {
  const { person } = dialogTranslations.value
  const video = useRef<HTMLVideoElement>(null)
  const [blocked, setBlocked] = useState<'camera' | 'canvas' | undefined>(undefined)
  useEffect(() => {
    const controller = new AbortController()
    const scan = async () => {
      // The page does not ask for a camera whose frames it could not read.
      const isReadable = await canReadCanvas()
      if (!isReadable) setBlocked('canvas')
      if (!isReadable || controller.signal.aborted) return undefined
      return scanCameraForQrCode(video.current, controller.signal)
    }
    scan().then(
      (text) => text !== undefined && onRead(text),
      () => setBlocked('camera'),
    )
    return () => controller.abort()
  }, [onRead])
  if (blocked === 'camera') return <p role="alert">{person.noCamera}</p>
  if (blocked === 'canvas') {
    const labels = canvasTranslations.value
    return <p role="alert">{`${labels.scan} ${labels.instead[instead]} ${labels.allow}`}</p>
  }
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
