/** Version 0.3.0 works together with the current build. */
import t from 'tap'
import { testBothVersions } from './both-versions.js'
import { earlierVersion } from './earlier-version.js'

testBothVersions(t, await earlierVersion('cc07c4f'))
