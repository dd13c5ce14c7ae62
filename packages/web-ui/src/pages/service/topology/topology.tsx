import type { TenantMembers } from '../../../api/tenancy';
import { useAnswer } from '../../../live/answers';
import { useLastHour } from '../../../live/last-hour';
import { Health } from '../../../parts/health';
import { Pulse } from '../../../parts/pulse';
import { Answered } from '../../../parts/state-view';
import { address, tenant } from '../../../shell/router';
import { nameSeenFrom } from '../../../shell/tenant';
import { stateOf, worstState } from '../instance';
import { InstanceList } from '../instances/instance-list';
import { accessOf, ANY, ruleFor, type Access, type Rule } from '../intentions/rule';
import { useCheck, useKnownRules } from '../intentions/use-rules';
import { statText, type Stat } from '../../../traffic/provider';
import { useTraffic } from '../../../traffic/use-traffic';
import type { SectionProps } from '../service-page';
import { useInstancePulses } from '../timeline/use-instance-pulses';
import { Call } from './call';
import { Map } from './map';
import { neighboursOf, type Neighbour, type TopologyRow } from './neighbours';
import styles from './topology.module.css';

/** Who calls the service and whom it calls, with the rules that allow or deny it, and its instances. */
export function Topology({ service, instances }: SectionProps) {
  // The server insists on the parameter, also for services without a kind.
  const kind = instances[0]?.Service.Kind ?? '';
  const answer = useAnswer('GET /v1/internal/ui/service-topology/{service}', { service, kind });
  const [toRules, fromRules] = [useKnownRules(service, 'destination'), useKnownRules(service, 'source')];
  const others = useOthers(service, toRules);
  const pulses = useInstancePulses(service);
  const traffic = useTraffic(service, answer.value.data?.Protocol ?? '');
  return (
    <Answered answer={answer.value}>
      {({ Upstreams, Downstreams }) => {
        const callers = (toRules ?? []).filter(({ DestinationName }) => DestinationName === service);
        const called = (fromRules ?? []).filter(({ SourceName }) => SourceName === service);
        const from = neighboursOf((Downstreams ?? []).map(seenFromHere), callers, 'SourceName');
        const to = neighboursOf((Upstreams ?? []).map(seenFromHere), called, 'DestinationName');
        const chosen = chosenCall(address.value.query.get('call'), from, to);
        return (
          <div class={chosen && styles.withCall}>
            <Map {...{ from, to, others, traffic }} chosen={chosen && `${chosen.side}:${chosen.other.name}`}>
              <Self service={service} instances={instances} stats={traffic.own} />
            </Map>
            {chosen?.side === 'from' && toRules && (
              <Call
                {...{ source: chosen.other.name, destination: service, other: chosen.other, rules: toRules }}
                stats={traffic.from[chosen.other.name]}
              />
            )}
            {chosen?.side === 'to' && fromRules && (
              <Call
                {...{ source: service, destination: chosen.other.name, other: chosen.other, rules: fromRules }}
                stats={traffic.to[chosen.other.name]}
              />
            )}
            <section class={styles.instances}>
              <h2>Instances</h2>
              <InstanceList instances={instances} pulses={pulses} />
            </section>
          </div>
        );
      }}
    </Answered>
  );
}

/** What the services of this namespace may do that no rule names. */
function useOthers(service: string, rules: readonly Rule[] | undefined): Access | undefined {
  const { data } = useCheck(ANY, service);
  if (!data || !rules) return undefined;
  const rule = ruleFor(rules, ANY);
  return rule ? accessOf(rule) : data.Allowed ? 'allow' : 'deny';
}

const seenFromHere = (row: TopologyRow & TenantMembers): TopologyRow => ({
  ...row,
  Name: nameSeenFrom(tenant.value, row.Name, { namespace: row.Namespace, partition: row.Partition }),
});

interface Chosen {
  readonly side: 'from' | 'to';
  readonly other: Neighbour;
}

/** That of the address. Otherwise one that needs an explanation: a service that wants to call, and may not. */
function chosenCall(asked: string | null, from: readonly Neighbour[], to: readonly Neighbour[]): Chosen | undefined {
  for (const [side, neighbours] of [
    ['from', from],
    ['to', to],
  ] as const) {
    const other = neighbours.find(({ name, access, isRegistered }) =>
      asked === null ? isRegistered && access === 'deny' : asked === `${side}:${name}`,
    );
    if (other) return { side, other };
  }
  return undefined;
}

function Self({ service, instances, stats }: SectionProps & { readonly stats: readonly Stat[] }) {
  const runs = useLastHour('services').value.get(service);
  const state = worstState(instances);
  const passing = instances.filter((one) => stateOf(one) === 'passing').length;
  return (
    <>
      {state && <Health state={state} />}
      <b class="cut" title={service}>
        {service}
      </b>
      <span>
        {passing} of {instances.length} passing
      </span>
      <Pulse runs={runs} />
      {stats.length > 0 && <small>{stats.map(statText).join(' · ')}</small>}
    </>
  );
}
