import { useState } from 'preact/hooks';
import type { TenantMembers } from '../../api/tenancy';
import { allNamespaces } from '../../live/all-services';
import { useAnswer } from '../../live/answers';
import { serviceState } from '../../live/row-state';
import type { ServiceRow } from '../../live/rows';
import { Health } from '../../parts/health';
import { counted } from '../../parts/number';
import { Answered } from '../../parts/state-view';
import { settings } from '../../settings';
import { DEFAULT_NAME } from '../../shell/tenant';
import { addressOf, stateOf } from '../service/instance';
import { sharedText, type SharedName } from './shared-name';

/** What a peer sends does not always change the index of this cluster. */
const POLLED = { everyMs: 3_000 };
const SHOWN = 200;

interface ImportedProps {
  readonly peer: string;
  readonly name: SharedName;
}

/** A service of a peer with its health. It opens to its instances. */
export function ImportedService({ peer, name }: ImportedProps) {
  const [isOpen, setOpen] = useState(false);
  const { data } = useAnswer('GET /v1/internal/ui/services', { peer, ...allNamespaces() }, POLLED).value;
  const row = data?.find(
    ({ Name, Namespace = DEFAULT_NAME }: ServiceRow & TenantMembers) =>
      Name === name.service && Namespace === name.namespace,
  );
  if (!row)
    return (
      <>
        {sharedText(name)} {data && <span class="faint">no visible instance</span>}
      </>
    );
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <Health state={serviceState(row)} /> {sharedText(name)}{' '}
        <span class="faint">{counted(row.InstanceCount, 'instance')}</span>
      </summary>
      {isOpen && <Instances peer={peer} name={name} />}
    </details>
  );
}

function Instances({ peer, name: { service, namespace } }: ImportedProps) {
  const asked = { service, peer, ...(settings.tenants && { ns: namespace }) };
  return (
    <Answered answer={useAnswer('GET /v1/health/service/{service}', asked, POLLED).value}>
      {(instances) => (
        <ul>
          {instances.slice(0, SHOWN).map((one) => (
            <li key={`${one.Node.Node} ${one.Service.ID}`}>
              <Health state={stateOf(one)} /> {one.Service.ID} on {one.Node.Node}{' '}
              <code class="faint">{addressOf(one)}</code>
            </li>
          ))}
          {instances.length > SHOWN && <li class="faint">and {instances.length - SHOWN} more</li>}
        </ul>
      )}
    </Answered>
  );
}
