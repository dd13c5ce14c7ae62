import type { Autopilot } from '../../live/autopilot';
import { Section } from '../../parts/section';

/** Names the servers in the gossip pool that have the log of another cluster, and says what to do about them. */
export function ForeignServers({ state: { ForeignServers: servers = [] } }: { readonly state: Autopilot }) {
  if (servers.length === 0) return null;
  return (
    <Section title="Servers of another cluster">
      {servers.map(({ ID, Name, Address, Reason }) => (
        <p key={ID}>
          <strong>{Name}</strong> at {Address} is ignored: {Reason}.
        </p>
      ))}
      {[...new Set(servers.map(({ Remedy }) => Remedy))].map((remedy) => (
        <p key={remedy}>{remedy}.</p>
      ))}
    </Section>
  );
}
