import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Section } from '../../../parts/section';
import { Answered } from '../../../parts/state-view';
import { portServices } from '../ports';
import type { SectionProps } from '../service-page';
import { askToEdit } from './edit-rule';
import styles from './intentions.module.css';
import { everyone } from './names';
import { ruleFor } from './rule';
import { RuleList } from './rule-list';
import { useCheck, useMatching } from './use-rules';

/** The rules for calls to a service and from it, in the order in which they decide. */
export function Intentions({ service, instances }: SectionProps) {
  const from = (useMatching(service, 'source').data ?? []).filter(({ SourceName }) => SourceName === service);
  const others = useCheck(everyone(), service).data?.Allowed;
  return (
    <div class={styles.page}>
      <Section title={`Calls to ${service}`} aside={<NewRule destination={service} />}>
        <Answered answer={useMatching(service, 'destination')}>
          {(to) => (
            <>
              {to.length > 0 && <RuleList label={`Calls to ${service}`} rules={to} others="SourceName" />}
              {!ruleFor(to, everyone()) && others !== undefined && (
                <p class={styles.default}>
                  {to.length > 0 ? 'Any other service' : 'No intention matches: any service'}{' '}
                  {others ? 'may call it' : 'is denied'} by default.
                </p>
              )}
            </>
          )}
        </Answered>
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
  const rules = useMatching(port, 'destination').data?.filter(({ DestinationName }) => DestinationName === port);
  if (!rules) return null;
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
