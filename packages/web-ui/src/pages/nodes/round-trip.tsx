import { tripText } from './distance';
import type { Distances } from './use-distances';

interface RoundTripProps {
  readonly name: string;
  readonly distances: Distances;
}

/** From the agent that has served this page to a node. */
export function RoundTrip({ name, distances: { here, trips } }: RoundTripProps) {
  const ms = trips.get(name);
  if (ms !== undefined) return <>{tripText(ms)}</>;
  return name === here ? <span title="This agent serves the page">here</span> : <span class="faint">–</span>;
}
