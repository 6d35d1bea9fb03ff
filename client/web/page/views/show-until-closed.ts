import { render, type VNode } from 'preact'

/** Shows a dialog above any screen until it calls `close`, and then removes it with everything that was typed into it. */
export function showUntilClosed<Result>(
  dialog: (close: (result?: Result) => void) => VNode,
): Promise<Result | undefined> {
  const host = document.body.appendChild(document.createElement('div'))
  return new Promise((resolve) => {
    const close = (result?: Result) => {
      render(null, host)
      host.remove()
      resolve(result)
    }
    render(dialog(close), host)
  })
}
