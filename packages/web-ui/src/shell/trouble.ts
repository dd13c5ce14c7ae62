import { computed } from '@preact/signals';
import { isListed, nodeState, serviceState } from '../live/row-state';
import { nodes, services } from '../live/tables';

/** Names of the services that are critical. */
export const criticalServices = computed((): ReadonlySet<string> => {
  void services.version.value;
  return new Set(
    services
      .all()
      .filter((row) => isListed(row) && serviceState(row) === 'critical')
      .map(({ Name }) => Name),
  );
});

/** How many are critical, for the sidebar. */
export const trouble = computed((): Readonly<Record<string, number>> => {
  void nodes.version.value;
  return {
    services: criticalServices.value.size,
    nodes: nodes.all().filter((row) => nodeState(row) === 'critical').length,
  };
});
