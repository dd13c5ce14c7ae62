import { Button, ButtonLink } from '../../parts/button';
import { Copy } from '../../parts/copy';
import { Health } from '../../parts/health';
import { PageHead } from '../../parts/page-head';
import { count, counted } from '../../parts/number';
import { whyOff } from '../../parts/overrides';
import { settings } from '../../settings';
import { datacenter, href, tenant } from '../../shell/router';
import { dnsNameOf } from '../../shell/tenant';
import { useShortcuts } from '../../shell/use-shortcuts';
import { dashboardOf } from './dashboard';
import { checksText, instanceName, protectionText, stateOf, worstState, type Instance } from './instance';
import { askMaintenance, isOutOfService } from './instances/overrides';
import { askReturnToService } from './instances/return-to-service';
import { StateTime } from './instances/state-time';

interface HeadProps {
  readonly service: string;
  readonly instances: readonly Instance[];
}

export function ServiceHead({ service, instances }: HeadProps) {
  const worst = worstState(instances);
  const worstOne = instances.find((one) => stateOf(one) === worst);
  const reason = worstOne && worst !== 'passing' ? checksText(worstOne) : '';
  const passing = instances.filter((one) => stateOf(one) === 'passing').length;
  const rest = (): void => switchRest(service, instances);
  useShortcuts([{ keys: 'm', title: 'Maintenance', run: rest }]);
  const dashboard = dashboardOf(settings.dashboards.service, service, datacenter.value, tenant.value);
  return (
    <PageHead
      title={service}
      trail={[['Services', href('services')]]}
      sign={worst && <Health state={worst} />}
      note={
        instances.length > 0 && (
          <>
            {worstOne && reason && (
              <>
                <a href={href('services', service, 'instances', worstOne.Node.Node, worstOne.Service.ID)}>
                  {instanceName(worstOne)}: {reason.replace(/\.$/, '')}
                </a>
                <StateTime instance={worstOne} />.{' '}
              </>
            )}
            {count(passing)} of {counted(instances.length, 'instance')} passing. {protectionText(instances)}
          </>
        )
      }
    >
      <Copy text={`${dnsNameOf(service, tenant.value)}.${settings.domain}`} />
      {dashboard && <ButtonLink to={dashboard}>Dashboard</ButtonLink>}
      {instances.length > 0 && (
        <Button onClick={rest} isOff={whyOff('service', [service])}>
          {instances.every(isOutOfService) ? 'Return to service' : 'Maintenance'}
        </Button>
      )}
    </PageHead>
  );
}

function switchRest(service: string, instances: readonly Instance[]): void {
  if (instances.length === 0 || whyOff('service', [service])) return;
  if (instances.every(isOutOfService)) askReturnToService(service, instances);
  else askMaintenance(service, instances, instances);
}
