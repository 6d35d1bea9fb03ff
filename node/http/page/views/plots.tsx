/** The dashboard's plots of the last hour. */
import { useEffect, useRef } from 'preact/hooks'
import uPlot from 'uplot'
import { type Figures, figures } from '../node-data.js'
import { ratesOf } from '../rates.js'
import { numberOf, timeOf } from './values.js'

interface PlotFacts {
  readonly title: string
  readonly unit: string
  readonly values: (all: readonly Figures[]) => (number | null)[]
}

const times = (factor: number) => (value: number | null) => value && value * factor

const plots: readonly PlotFacts[] = [
  {
    title: 'Registrations',
    unit: 'a minute',
    values: (all) => ratesOf(all, 'certificates').map(times(60)),
  },
  { title: 'Messages', unit: 'a minute', values: (all) => ratesOf(all, 'stored').map(times(60)) },
  { title: 'Requests', unit: 'a second', values: (all) => ratesOf(all, 'requests') },
  {
    title: 'Packets through the mixnet',
    unit: 'a second',
    values: (all) => all.map(({ packets }) => packets),
  },
  {
    title: 'Round trip through the mixnet',
    unit: 'ms',
    values: (all) => all.map(({ roundTripMs }) => roundTripMs),
  },
  { title: 'Processor', unit: '%', values: (all) => ratesOf(all, 'cpuMs').map(times(0.1)) },
  {
    title: 'Memory',
    unit: 'MB',
    values: (all) => all.map(({ memoryBytes }) => memoryBytes / 1_000_000),
  },
]

export function Plots() {
  return (
    <section aria-labelledby="hour">
      <h2 id="hour">The last hour</h2>
      <div class="plots">
        {plots.map((facts) => (
          <Plot key={facts.title} {...facts} />
        ))}
      </div>
    </section>
  )
}

const height = 110
/** The minimum width of the time axis, which applies while the node has only just started. */
const youngSeconds = 600

function Plot({ title, unit, values }: PlotFacts) {
  const place = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot | undefined>(undefined)
  const all = figures.value
  const drawn = values(all)
  useEffect(() => {
    const { current } = place
    if (current === null) return
    const made = new uPlot(optionsOf(current), [[], []], current)
    plot.current = made
    const resizing = new ResizeObserver(() => made.setSize({ width: current.clientWidth, height }))
    resizing.observe(current)
    return () => {
      resizing.disconnect()
      made.destroy()
    }
  }, [])
  useEffect(() => plot.current?.setData([all.map(({ atMs }) => atMs / 1_000), drawn]))
  const known = drawn.filter((value) => value !== null)
  const most = known.length === 0 ? undefined : Math.max(...known)
  return (
    <figure>
      <figcaption>
        {title}: <strong>{numberOf(drawn.at(-1))}</strong> {unit}
        <span class="quiet">, peak {numberOf(most)}</span>
      </figcaption>
      <div ref={place} aria-hidden="true" />
    </figure>
  )
}

function optionsOf(place: HTMLElement): uPlot.Options {
  const style = getComputedStyle(place)
  const colour = (name: string) => style.getPropertyValue(name).trim()
  const axis: uPlot.Axis = {
    stroke: colour('--quiet'),
    grid: { stroke: colour('--line'), width: 1 },
    ticks: { show: false },
    font: '12px system-ui, sans-serif',
  }
  return {
    width: place.clientWidth,
    height,
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - youngSeconds), last] },
      y: { range: (_, __, most) => [0, Math.max(most || 0, 1) * 1.1] },
    },
    axes: [
      {
        ...axis,
        size: 24,
        incrs: [300, 900],
        values: (_, marks) => marks.map((at) => timeOf(at * 1_000)),
      },
      { ...axis, size: 42 },
    ],
    series: [{}, { stroke: colour('--accent'), width: 2, points: { show: false } }],
  }
}
