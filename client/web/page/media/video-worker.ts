/** The worker that converts a video. It contains mediabunny, and is downloaded when it is first needed. */
import { runVideoJob } from './convert-video.js'
import { serveJob } from './run-worker.js'

serveJob(runVideoJob)
