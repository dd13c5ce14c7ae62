import { Button } from '../../../parts/button';
import { Copy } from '../../../parts/copy';
import { Health } from '../../../parts/health';
import { Menu } from '../../../parts/menu';
import { whyOff } from '../../../parts/overrides';
import { PageHead } from '../../../parts/page-head';
import { go, href } from '../../../shell/router';
import { useShortcuts } from '../../../shell/use-shortcuts';
import type { OnNode } from '../on-node';
import { askDrain, askReturnToService, askMaintenance, askRemoval } from '../actions/node-overrides';
import { ownHealth } from './own-health';

export function NodeHead({ node }: { readonly node: OnNode }) {
  const { Node: name, Address, Checks } = node;
  const { state, text } = ownHealth(Checks ?? []);
  const off = whyOff('node', [name]);
  const isOutOfService = state === 'maintenance';
  const drain = (): void => askDrain([name]);
  const rest = (): void => (isOutOfService ? askReturnToService([name]) : askMaintenance([name]));
  const remove = (): void => askRemoval([name], () => go(href('nodes')));
  useShortcuts([{ keys: 'm', title: 'Maintenance', run: () => off === undefined && rest() }]);
  return (
    <PageHead title={name} trail={[['Nodes', href('nodes')]]} sign={<Health state={state} />} note={text}>
      <Copy text={Address} />
      {state === 'critical' ? (
        <Button onClick={remove} isOff={off}>
          Deregister
        </Button>
      ) : (
        <Button onClick={isOutOfService ? rest : drain} isOff={off}>
          {isOutOfService ? 'Return to service' : 'Drain'}
        </Button>
      )}
      <Menu icon="more" look="bare" label={`Actions for ${name}`}>
        {[
          ...(isOutOfService ? [] : ([['Maintenance', rest]] as const)),
          ...(state === 'critical' ? ([['Drain', drain]] as const) : ([['Deregister', remove]] as const)),
        ].map(([title, act]) => (
          <button type="button" key={title} disabled={off !== undefined} title={off} onClick={act}>
            {title}
          </button>
        ))}
      </Menu>
    </PageHead>
  );
}
