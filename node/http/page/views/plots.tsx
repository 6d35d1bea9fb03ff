/** The dashboard's plots of the last hour. */
import { useEffect, useRef } from 'preact/hooks'
import uPlot from 'uplot'
import { type Figures, figures } from '../node-data.js'
import { perSecondRateSeries } from '../rates.js'
import { formatNumber, formatTime } from './format.js'

interface PlotSpec {
  readonly title: string
  readonly unit: string
  readonly values: (all: readonly Figures[]) => (number | null)[]
}

const times = (factor: number) => (value: number | null) => value && value * factor

const plots: readonly PlotSpec[] = [
  {
    title: 'Registrations',
    unit: 'a minute',
    values: (all) => perSecondRateSeries(all, 'certificates').map(times(60)),
  },
  {
    title: 'Messages',
    unit: 'a minute',
    values: (all) => perSecondRateSeries(all, 'stored').map(times(60)),
  },
  { title: 'Requests', unit: 'a second', values: (all) => perSecondRateSeries(all, 'requests') },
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
  {
    title: 'Processor',
    unit: '%',
    values: (all) => perSecondRateSeries(all, 'cpuMs').map(times(0.1)),
  },
  {
    title: 'Memory',
    unit: 'MB',
    values: (all) => all.map(({ memoryBytes }) => memoryBytes / 1_000_000),
  },
]

export function LastHourPlots() {
  return (
    <section aria-labelledby="hour">
      <h2 id="hour">The last hour</h2>
      <div class="plots">
        {plots.map((spec) => (
          <TimeSeriesPlot key={spec.title} {...spec} />
        ))}
      </div>
    </section>
  )
}

const height = 110
/** The minimum width of the time axis, which applies while the node has only just started. */
const axisSecondsMin = 600

function TimeSeriesPlot({ title, unit, values }: PlotSpec) {
  const container = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot | undefined>(undefined)
  const all = figures.value
  const points = values(all)
  useEffect(() => {
    const { current } = container
    if (current === null) return
    const made = new uPlot(themedPlotOptions(current), [[], []], current)
    plot.current = made
    const resizing = new ResizeObserver(() => made.setSize({ width: current.clientWidth, height }))
    resizing.observe(current)
    return () => {
      resizing.disconnect()
      made.destroy()
    }
  }, [])
  useEffect(() => plot.current?.setData([all.map(({ atMs }) => atMs / 1_000), points]))
  const known = points.filter((value) => value !== null)
  const peak = known.length === 0 ? undefined : Math.max(...known)
  return (
    <figure>
      <figcaption>
        {title}: <strong>{formatNumber(points.at(-1))}</strong> {unit}
        <span class="quiet">, peak {formatNumber(peak)}</span>
      </figcaption>
      <div ref={container} aria-hidden="true" />
    </figure>
  )
}

function themedPlotOptions(container: HTMLElement): uPlot.Options {
  const style = getComputedStyle(container)
  const colour = (name: string) => style.getPropertyValue(name).trim()
  const axis: uPlot.Axis = {
    stroke: colour('--quiet'),
    grid: { stroke: colour('--line'), width: 1 },
    ticks: { show: false },
    font: '12px system-ui, sans-serif',
  }
  return {
    width: container.clientWidth,
    height,
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - axisSecondsMin), last] },
      y: { range: (_, __, peak) => [0, Math.max(peak || 0, 1) * 1.1] },
    },
    axes: [
      {
        ...axis,
        size: 24,
        incrs: [300, 900],
        values: (_, marks) => marks.map((at) => formatTime(at * 1_000)),
      },
      { ...axis, size: 42 },
    ],
    series: [{}, { stroke: colour('--accent'), width: 2, points: { show: false } }],
  }
}
