import { services } from '../../../live/tables';
import { Copy } from '../../../parts/copy';
import { Facts } from '../../../parts/facts';
import { counted } from '../../../parts/number';
import { Section } from '../../../parts/section';
import { Tag } from '../../../parts/tag';
import { settings } from '../../../settings';
import { datacenter, tenant } from '../../../shell/router';
import { dnsNameOf } from '../../../shell/tenant';
import { kindTitle } from '../../services/kind-title';
import { localityOf } from '../locality';
import { portTexts } from '../ports';
import type { SectionProps } from '../service-page';
import styles from './details.module.css';
import { Gateways, LinkedServices } from './gateways';
import { countedValues } from './values';

/** What the registrations of all instances say, and the names of the service. */
export function Details({ service, instances }: SectionProps) {
  const kind = instances[0]?.Service.Kind ?? '';
  const tags = countedValues(instances.map(({ Service }) => Service.Tags ?? []));
  const keys = [...new Set(instances.flatMap(({ Service }) => Object.keys(Service.Meta ?? {})))].sort();
  const valuesOf = (key: string) =>
    countedValues(instances.map(({ Service }) => (Service.Meta?.[key] === undefined ? [] : [Service.Meta[key]])));
  return (
    <div class={styles.details}>
      <Section title="Names">
        <Copy text={`${dnsNameOf(service, tenant.value)}.${settings.domain}`} />
        <Copy text={`${dnsNameOf(service, tenant.value, datacenter.value)}.${settings.domain}`} />
        <Facts facts={[['Kind', kindTitle(kind || (services.get(service)?.value.AIRole ?? ''))]]} />
      </Section>
      <Section title="Tags">
        <Values values={tags} all={instances.length} none="No instance has tags." />
      </Section>
      <Section title="Metadata">
        {keys.length === 0 && <p class="quiet">No instance has metadata.</p>}
        <Facts facts={keys.map((key) => [key, <Values values={valuesOf(key)} all={instances.length} none="" />])} />
      </Section>
      {kind.endsWith('gateway') && <LinkedServices gateway={service} />}
      {services.get(service)?.value.ConnectedWithGateway && <Gateways service={service} />}
      <ValuesSection title="Ports" ofEach={instances.map(({ Service }) => portTexts(Service))} />
      <ValuesSection title="Zones" ofEach={instances.map((one) => [localityOf(one)].filter(Boolean))} />
    </div>
  );
}

interface ValuesProps {
  readonly values: readonly (readonly [value: string, count: number])[];
  readonly all: number;
  readonly none: string;
}

/** Each value, with the number of instances that have it unless all have. */
const Values = ({ values, all, none }: ValuesProps) =>
  values.length === 0 ? (
    <p class="quiet">{none}</p>
  ) : (
    <ul class={styles.values}>
      {values.map(([value, count]) => (
        <li key={value}>
          <Tag>{value}</Tag>
          {count < all && <span class="faint">{counted(count, 'instance')}</span>}
        </li>
      ))}
    </ul>
  );

/** Left out where no instance has a value. */
function ValuesSection({ title, ofEach }: { readonly title: string; readonly ofEach: readonly (readonly string[])[] }) {
  const values = countedValues(ofEach);
  return values.length === 0 ? null : (
    <Section title={title}>
      <Values values={values} all={ofEach.length} none="" />
    </Section>
  );
}
