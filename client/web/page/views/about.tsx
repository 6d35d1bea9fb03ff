import { translations } from '../i18n/translations.js'

/** The logo and a short description of Rookery, for first-time visitors. */
export function AboutRookeryIntro() {
  return (
    <header class="about">
      <img src="icon.svg" alt="" />
      <strong>Rookery</strong>
      <p>{translations.value.about}</p>
    </header>
  )
}
