const failingShare = second => Math.max(0, Math.min(1, (second - 2) * 2, (6.8 - second) * 1.5))

export const CHARTS = {
  slowAds: {
    title: 'requests',
    fromMs: 0,
    intervalMs: 250,
    series: {
      kind: 'outcomes',
      counts: Array.from({ length: 40 }, (_, index) => {
        const failed = Math.round(10 * failingShare(index / 4))
        return { served: 10 - failed, degraded: 0, failed }
      }),
    },
    faults: [{ fromMs: 2000, toMs: 6000, label: 'ads are slow' }],
    cursorMs: 4200,
  },
  sale: {
    title: 'pages',
    fromMs: 0,
    intervalMs: 500,
    series: {
      kind: 'outcomes',
      counts: Array.from({ length: 24 }, (_, index) =>
        index < 4 || index >= 16
          ? { served: 10 + (index % 3), degraded: 0, failed: 0 }
          : { served: 30, degraded: 10 + (index % 4), failed: Math.min(34, 1 + 5 * (index - 4)) },
      ),
    },
    faults: [{ fromMs: 2000, toMs: 3000, label: 'the cache is empty' }],
    changes: [{ atMs: 8000, label: 'cache is warm' }],
    cursorMs: 6000,
  },
  latency: {
    title: 'latency, 99th percentile',
    fromMs: 0,
    intervalMs: 1000,
    series: {
      kind: 'values',
      unit: 'ms',
      values: Array.from({ length: 120 }, (_, index) =>
        index > 70 && index < 82 ? null : index < 40 ? 120 + (index % 7) * 9 : Math.min(1900, 200 + (index - 40) * 70),
      ),
    },
    changes: [
      { atMs: 38_000, label: 'Lena releases pay' },
      { atMs: 45_000, label: 'db2 restarts' },
      { atMs: 100_000, label: 'you add a server' },
    ],
  },
}
