import { useAnswer } from '../../../live/answers';
import { Answered, Loading } from '../../../parts/state-view';
import { address, href } from '../../../shell/router';
import { serviceLimit } from '../../limits/limit';
import { portServices } from '../ports';
import type { SectionProps } from '../service-page';
import { ChainView } from './chain-view';
import { isOfService, type ConfigEntry } from './entry';
import { EntryList } from './entry-list';
import { EntryView } from './entry-view';
import styles from './routing.module.css';
import { useEntries } from './use-entries';

/** Where requests go, and the configuration entries that say so. `?entry=<kind>` edits one. */
export function Routing({ service, instances }: SectionProps) {
  const answer = useAnswer('GET /v1/discovery-chain/{service}', { service });
  const entries = useEntries(service);
  const kind = address.value.query.get('entry') ?? '';
  const isEditing = isOfService(kind);
  return (
    <Answered answer={answer.value}>
      {({ Chain }) => (
        <div class={styles.page}>
          <p class={styles.protocol}>
            Proxies route requests for {service} over {Chain.Protocol.toUpperCase()}
            {Chain.Protocol === 'tcp' && ': routes and splits need the protocol http in service-defaults'}.
          </p>
          <RateLimit entry={entries?.get('service-defaults')} />
          <OtherPorts names={portServices(instances)} />
          <ChainView chain={Chain} />
          {!entries && <Loading />}
          {entries && isEditing && <EntryView key={kind} name={service} kind={kind} entry={entries.get(kind)} />}
          {entries && !isEditing && <EntryList service={service} entries={entries} />}
        </div>
      )}
    </Answered>
  );
}

function RateLimit({ entry }: { readonly entry: ConfigEntry | undefined }) {
  const limit = entry && serviceLimit(entry);
  return limit ? (
    <p class={styles.protocol}>
      <a href={href('limits')}>Limit</a> per second, for each instance: {limit.rates}.
      {limit.mode === 'dry run' && ' It is a dry run: nothing is rejected.'}
    </p>
  ) : null;
}

const OtherPorts = ({ names }: { readonly names: readonly string[] }) =>
  names.length === 0 ? null : (
    <p class={styles.protocol}>
      Other ports can have a protocol and routes of their own:
      {names.map((name) => (
        <span key={name}>
          {' '}
          <a href={href('services', name, 'routing')}>{name}</a>
        </span>
      ))}
    </p>
  );
