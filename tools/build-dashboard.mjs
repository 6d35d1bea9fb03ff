// Bundles a node's dashboard (node/http/page) and the page that documents its API into dist/node/http/site.
import { cpSync, mkdirSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative } from 'node:path'
import { build } from 'esbuild'

const require = createRequire(import.meta.url)

/**
 * Bundles the dashboard.
 * @param root the repository's root, whose dist/ the compiler has already filled
 * @returns the files that were bundled
 */
export async function buildDashboard(root) {
  const site = join(root, 'dist/node/http/site')
  const page = join(root, 'dist/node/http/page')
  const swagger = dirname(require.resolve('swagger-ui-dist/package.json'))
  const plots = dirname(require.resolve('uplot/package.json'))
  rmSync(site, { recursive: true, force: true })
  mkdirSync(site, { recursive: true })
  const copied = {
    'base.css': join(root, 'client/web/page/static/base.css'),
    'icon.svg': join(root, 'client/web/page/static/icon.svg'),
    'plots.css': join(plots, 'dist/uPlot.min.css'),
    'swagger-ui.css': join(swagger, 'swagger-ui.css'),
    'swagger-ui-bundle.js': join(swagger, 'swagger-ui-bundle.js'),
  }
  cpSync(join(root, 'node/http/page/static'), site, { recursive: true })
  for (const [name, file] of Object.entries(copied)) cpSync(file, join(site, name))
  const { metafile } = await build({
    entryPoints: { dashboard: join(page, 'main.js'), api: join(page, 'api.js') },
    outdir: site,
    bundle: true,
    minify: true,
    target: 'es2022',
    platform: 'browser',
    legalComments: 'none',
    preserveSymlinks: true,
    logLevel: 'warning',
    metafile: true,
  })
  return [...Object.keys(metafile.inputs), relative(root, join(swagger, 'swagger-ui-bundle.js'))]
}
