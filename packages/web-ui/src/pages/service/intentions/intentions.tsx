import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Section } from '../../../parts/section';
import { portServices } from '../ports';
import type { SectionProps } from '../service-page';
import { askToEdit } from './edit-rule';
import styles from './intentions.module.css';
import { ANY } from './rule';
import { RuleList } from './rule-list';
import { useDefault, useRules } from './use-rules';

/** The rules for calls to a service and from it, in the order in which they decide. */
export function Intentions({ service, instances }: SectionProps) {
  const to = useRules(service, 'destination');
  const from = useRules(service, 'source').filter(({ SourceName }) => SourceName === service);
  const others = useDefault(service).value.data?.Allowed;
  const hasRuleForAny = to.some(({ SourceName, SourcePeer }) => SourceName === ANY && !SourcePeer);
  return (
    <div class={styles.page}>
      <Section title={`Calls to ${service}`} aside={<NewRule destination={service} />}>
        {to.length > 0 && <RuleList label={`Calls to ${service}`} rules={to} others="SourceName" />}
        {!hasRuleForAny && others !== undefined && (
          <p class={styles.default}>
            {to.length > 0 ? 'Any other service' : 'No intention matches: any service'}{' '}
            {others ? 'may call it' : 'is denied'} by default.
          </p>
        )}
      </Section>
      {portServices(instances).map((port) => (
        <PortRules key={port} service={service} port={port} />
      ))}
      {from.length > 0 && (
        <Section title={`Calls from ${service}`}>
          <RuleList label={`Calls from ${service}`} rules={from} others="DestinationName" />
        </Section>
      )}
    </div>
  );
}

function PortRules({ service, port }: { readonly service: string; readonly port: string }) {
  const rules = useRules(port, 'destination').filter(({ DestinationName }) => DestinationName === port);
  return (
    <Section title={`Calls to ${port}`} aside={<NewRule destination={port} />}>
      {rules.length > 0 && <RuleList label={`Calls to ${port}`} rules={rules} others="SourceName" />}
      <p class={styles.default}>
        {rules.length > 0 ? 'For other callers,' : 'This port has none of its own:'} the intentions of {service} decide.
      </p>
    </Section>
  );
}

const NewRule = ({ destination }: { readonly destination: string }) => (
  <Button
    icon="plus"
    writes
    isOff={missing('intention', 'write', destination)}
    onClick={() => askToEdit({ destination })}
  >
    New intention
  </Button>
);
