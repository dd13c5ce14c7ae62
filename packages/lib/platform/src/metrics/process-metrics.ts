import { performance, PerformanceObserver } from 'node:perf_hooks';
import type { Startable } from '../lifecycle/startable';
import { CONSUL_VERSION } from '../version/version';
import type { Metrics } from './metrics';
import { standardProcessMetrics } from './standard-process-metrics';

/** Memory, garbage collection and the event loop of this process, as Node measures them. */
export function processMetrics(metrics: Metrics): Startable {
  standardProcessMetrics(metrics);
  metrics.computed(
    'tribune_process_heap_used_bytes',
    'Memory of JavaScript objects',
    () => process.memoryUsage().heapUsed,
  );
  metrics.computed('tribune_process_resident_bytes', 'Memory of the process', () => process.memoryUsage.rss());
  metrics.computed(
    'tribune_process_active_resources',
    'Sockets, timers and requests that keep the event loop alive',
    () => process.getActiveResourcesInfo().length,
  );
  metrics.computed(
    'tribune_info',
    'The compatible version of Consul',
    () => [[{ version: CONSUL_VERSION, pre_release: '' }, 1]],
    ['version', 'pre_release'],
  );
  metrics.share(
    'tribune_process_event_loop_use',
    'Share of the time that the event loop is busy',
    () => performance.eventLoopUtilization().active / 1000,
  );
  const pauses = metrics.latency('tribune_process_gc_seconds', 'Pauses for garbage collection');
  const observer = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) pauses.observe(duration / 1000);
  });
  return {
    start: async () => observer.observe({ entryTypes: ['gc'] }),
    stop: async () => observer.disconnect(),
  };
}
