/** The manual pages and headings that comments cite must exist. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { listSourceFiles } from '../support/source-files.js'
import { repositoryFile } from '../support/vectors.js'
import { readPage } from './markdown.js'

const root = fileURLToPath(repositoryFile('.'))

interface Citation {
  readonly page: string
  readonly heading: string | undefined
}

/**
 * Finds citations of the forms `docs/x.md` and `docs/x.md, "A heading"`, also across the lines of a comment. Citations
 * by section number are returned too, so that they are rejected.
 */
function citationsIn(source: string): Citation[] {
  const joined = source.replace(/\n\s*(?:\*|\/\/|#)? ?/g, ' ')
  const found = joined.matchAll(/(docs\/[\w/-]+\.md)(?:, "([^"]+)"|,? (sections? \d+))?/g)
  return [...found].map(([, page = '', heading, number]) => ({
    page,
    heading: heading?.replace(/[.,]$/, '') ?? number,
  }))
}

/** Returns the problem with a citation, or undefined if it is valid. */
function faultOf({ page, heading }: Citation, markdown: string | undefined): string | undefined {
  if (markdown === undefined) return `there is no ${page}`
  if (heading === undefined) return undefined
  const headings = readPage(markdown).headings.map((one) => one.replace(/[`*⚠]/g, '').trim())
  if (headings.includes(heading)) return undefined
  return `${page} has no heading "${heading}"`
}

t.test('every cited page and heading exists', async (t) => {
  const sources = /^(?!test\/documentation\/).*\.(ts|mjs|proto|yml)$|^Dockerfile$/
  let citations = 0
  for (const file of listSourceFiles(root).filter((one) => sources.test(one))) {
    for (const one of citationsIn(readFileSync(join(root, file), 'utf8'))) {
      const path = join(root, one.page)
      const markdown = existsSync(path) ? readFileSync(path, 'utf8') : undefined
      t.equal(faultOf(one, markdown), undefined, file)
      citations += 1
    }
  }
  t.ok(citations > 200, `${citations} of them`)
})

t.test('invalid citations are detected', async (t) => {
  const [one] = citationsIn('/**\n * Why. docs/some/page.md, "A long\n * heading".\n */')
  t.strictSame(one, { page: 'docs/some/page.md', heading: 'A long heading' })
  if (one === undefined) return
  t.equal(faultOf(one, undefined), 'there is no docs/some/page.md')
  t.equal(faultOf(one, '# Page\n\n## Another'), 'docs/some/page.md has no heading "A long heading"')
  t.equal(faultOf(one, '# Page\n\n## A `long` heading'), undefined)
  t.match(faultOf(one, '# Page\n\n```sh\n# A long heading\n```'), /has no heading/, 'in code')
  t.strictSame(citationsIn('docs/some/page.md section 4.'), [
    { page: 'docs/some/page.md', heading: 'section 4' },
  ])
})
