import { useMemo } from 'preact/hooks';
import { useAgentMetrics } from '../../live/agent-metrics';
import { Dial, Dials } from '../../parts/dials/dial';
import { READINGS_KEPT, useReadings } from '../../parts/dials/use-readings';
import { short } from '../../parts/number';
import { tripText } from '../nodes/distance';
import { useDistances } from '../nodes/use-distances';
import { counterOf, increase } from './counter';

const MISSED = 'tribune_gossip_probe_failures_total';
const SENT = 'tribune_gossip_packets_sent_total';

/** How well the agent that serves this page reaches the others. */
export function GossipDials({ pool }: { readonly pool: 'lan' | 'wan' }) {
  const counters = useAgentMetrics()?.Counters;
  const [missed, sent] = useMemo(
    () => [MISSED, SENT].map((name) => counters && counterOf(counters, name, pool)),
    [counters],
  );
  const missedEach = useReadings(missed, increase);
  const sentEach = useReadings(sent, (before, now, seconds) => {
    const count = increase(before, now);
    return count && count / seconds;
  });
  if (!counters) return null;
  return (
    <Dials>
      <Dial
        title="Probes missed"
        value={short(missedEach.reduce((sum, one) => sum + one, 0))}
        unit={`by this agent, ${missedEach.length < READINGS_KEPT ? 'since you opened this page' : 'in the last two minutes'}`}
        values={missedEach}
      />
      <Dial title="Messages" value={short(sentEach.at(-1) ?? 0)} unit="per second" values={sentEach} />
      {pool === 'lan' && <Slowest />}
    </Dials>
  );
}

/** By network coordinates. Left out where only one node has them. */
function Slowest() {
  const [name, ms] = [...useDistances().trips].reduce((most, one) => (one[1] > most[1] ? one : most), ['', -1]);
  return ms < 0 ? null : (
    <Dial title="Longest round trip" value={tripText(ms).replace(' ms', '')} unit={`ms, ${name}`} />
  );
}
