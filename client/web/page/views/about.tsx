import { words } from '../i18n/words.js'

/** What this is, for whoever comes for the first time. */
export function About() {
  return (
    <header class="about">
      <img src="icon.svg" alt="" />
      <strong>Rookery</strong>
      <p>{words.value.about}</p>
    </header>
  )
}
