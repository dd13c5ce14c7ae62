import { isAllowed } from '../../live/permissions';
import { services } from '../../live/tables';
import { ButtonLink } from '../../parts/button';
import { Command } from '../../parts/command';
import { Denied } from '../../parts/denied';
import { NODES_RULE } from '../../parts/nothing-seen';
import { Empty, Loading } from '../../parts/state-view';
import { href } from '../../shell/router';

/** No instances: not permitted, which does not tell whether there are any, or none there. */
export function Unknown({ service }: { readonly service: string }) {
  const [mayRead, mayReadNodes] = [isAllowed('service', 'read', service), isAllowed('node', 'read')];
  const [owner = '', port] = service.split(':');
  if (port && services.get(owner))
    return (
      <Empty title={`${port} is a port of ${owner}`}>
        <p>It can have intentions and routes of its own.</p>
        <ButtonLink to={href('services', owner, 'instances')}>Instances of {owner}</ButtonLink>
      </Empty>
    );
  if (mayRead === undefined || mayReadNodes === undefined) return <Loading />;
  if (!mayRead) {
    const message = `Permission denied: lacks permission 'service:read' on ${JSON.stringify(service)}`;
    const request = `GET /v1/health/service/${service}`;
    return <Denied problem={{ kind: 'denied', message, request, status: 403 }} />;
  }
  if (!mayReadNodes)
    return (
      <Empty title={`You may read ${service}, but not its nodes`}>
        <p>Instances are shown with their nodes. To see them, your token needs this rule, too:</p>
        <Command text={NODES_RULE} />
      </Empty>
    );
  return (
    <Empty title={`No instance of ${service} is registered`}>
      <p>The page updates automatically when there is one. To see what has happened to it:</p>
      <Command text={`tribune events -subject='service/${service}'`} />
    </Empty>
  );
}
