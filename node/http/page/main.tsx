/** The entry point of the dashboard. */
import { render } from 'preact'
import { startFollowingNode } from './node-data.js'
import { Dashboard } from './views/dashboard.js'

const root = document.querySelector('#app')
if (root === null) throw new Error('index.html has an element #app')
root.replaceChildren()
render(<Dashboard />, root)
startFollowingNode()
