/** Version 0.2.0 works together with the current build. */
import t from 'tap'
import { testBothVersions } from './both-versions.js'
import { earlierVersion } from './earlier-version.js'

testBothVersions(t, await earlierVersion('f24a687'))
