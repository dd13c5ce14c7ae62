import { messageOf } from '@tribune/platform';
import { serviceState } from '@tribune/platform/system';
import { critical, passing, warning, type Probe } from '../probe';

/** As in Consul, a stopped or paused service is critical, and one that is changing its state or is unknown has a warning. */
export const osServiceProbe = (name: string): Probe => ({
  async run() {
    try {
      const state = serviceState(name);
      if (state === 'Running') return passing(`Service "${name}" is healthy`);
      const isDown = state === 'Stopped' || state === 'Paused';
      return isDown ? critical(`service status: ${state} - OS Service unhealthy`) : warning(`service status: ${state}`);
    } catch (error) {
      return warning(messageOf(error));
    }
  },
});
