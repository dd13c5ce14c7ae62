import { Button } from '../../../parts/button';
import { Copy } from '../../../parts/copy';
import { Health } from '../../../parts/health';
import { Menu } from '../../../parts/menu';
import { whyOff } from '../../../parts/overrides';
import { PageHead } from '../../../parts/page-head';
import { go, href } from '../../../shell/router';
import { useShortcuts } from '../../../shell/use-shortcuts';
import { checksText, overrideCheck } from '../../service/instance';
import { DrainEnd } from '../../service/instances/state-time';
import type { OnNode } from '../on-node';
import { askDrain, askReturnToService, askMaintenance, askRemoval } from '../actions/node-overrides';
import { ownChecks, ownHealth } from './own-health';

export function NodeHead({ node }: { readonly node: OnNode }) {
  const { Node: name, Address, Checks } = node;
  const { state, text } = ownHealth(Checks ?? []);
  const off = whyOff('node', [name]);
  const override = overrideCheck({ Checks: ownChecks(Checks) });
  const isOutOfService = override !== undefined;
  const note = (
    <>
      {text}
      {override && state === 'critical' && ` · ${checksText({ Checks: [override] }).replace(/^node: /, '')}`}
      {override && <DrainEnd check={override} />}
    </>
  );
  const drain = (): void => askDrain([name]);
  const rest = (): void => (isOutOfService ? askReturnToService([name]) : askMaintenance([name]));
  const remove = (): void => askRemoval([name], () => go(href('nodes')));
  useShortcuts([{ keys: 'm', title: 'Maintenance', run: () => off === undefined && rest() }]);
  return (
    <PageHead title={name} trail={[['Nodes', href('nodes')]]} sign={<Health state={state} />} note={note}>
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
          ...(state === 'maintenance' ? [] : ([[isOutOfService ? 'Return to service' : 'Maintenance', rest]] as const)),
          ...(state === 'critical' && !isOutOfService ? ([['Drain', drain]] as const) : []),
          ...(state === 'critical' ? [] : ([['Deregister', remove]] as const)),
        ].map(([title, act]) => (
          <button type="button" key={title} disabled={off !== undefined} title={off} onClick={act}>
            {title}
          </button>
        ))}
      </Menu>
    </PageHead>
  );
}
