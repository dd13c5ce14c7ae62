import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type * as FilterModule from '@tribune/catalog-api/instance-filter';
import { localSocket } from '@tribune/platform/system';
import { OwnXds, type OwnServer, type OwnXdsOptions } from '@tribune/xds/hosting';
import { InlineComponent, type Component } from '../components/component';
import { DeferredComponent } from '../components/deferred-component';
import { OnDemandComponent } from '../components/on-demand-component';
import { ProcessComponent } from '../components/process-component';
import { SecretHolder } from '../components/secret-holder';
import type { CompositionInput } from '../composition/composition';
import { makeSocketFolder } from '../host/temporary-folder';
import { proxyOptionsOf, xdsArguments, xdsEnvironment, xdsSettings } from '../options/xds-options';
import type { Xds } from './xds-elsewhere';

type Server = Pick<OwnServer, 'address' | 'serviceToken' | 'hasCaughtUp' | 'view' | 'access' | 'state' | 'authority'>;

const BUNDLED = join(__dirname, 'xds.js');
const PROGRAM = existsSync(BUNDLED) ? BUNDLED : join(__dirname, '../../dist/agent/xds-main.js');

const instanceFilter: OwnServer['instanceFilter'] = (...args) =>
  (require('@tribune/catalog-api/instance-filter') as typeof FilterModule).instanceFilter(...args);

/** Serves the proxies of a server, in this process or in workers. Each of them is a component that starts with its first use. */
export function serverXds({ config, identity, ports, security }: CompositionInput, server: Server): Xds {
  const { address, serviceToken: secret, hasCaughtUp } = server;
  const components: Component[] = [];
  const workers: ProcessComponent[] = [];
  let inForce = config;
  let folder: string | undefined;
  const onDemand = (component: Component): OnDemandComponent => {
    const supervised = new OnDemandComponent(component);
    components.push(supervised);
    return supervised;
  };
  // A restarted server has only an old state at first, which may also lack the worker's token.
  const isMet = (): boolean => hasCaughtUp() && (!config.accessControl.isEnabled || secret() !== '');
  const inProcess: OwnXdsOptions['inProcess'] = (name, { grpc, tunnel }) => {
    const args = (): string[] => xdsArguments(inForce, address(), { grpc: grpc(), tunnel: tunnel() });
    const env = (): NodeJS.ProcessEnv => xdsEnvironment(config, secret());
    const worker = new ProcessComponent(
      { name, main: PROGRAM, args, env, listensAt: () => ({ path: grpc() }) },
      ports.clock,
    );
    workers.push(worker);
    const holder = new SecretHolder(worker, secret, { ...ports, settings: () => xdsSettings(inForce) });
    return onDemand(
      new DeferredComponent(holder, { description: 'this server has caught up with a leader', isMet }, ports),
    );
  };
  const xds = new OwnXds(
    { ...ports, ...server, security: security.internalRpc, instanceFilter },
    {
      balancesLoad: config.keys.performance.enable_xds_load_balancing,
      inForce: () => proxyOptionsOf(inForce),
      socket: (name) => localSocket((folder ??= makeSocketFolder(identity.dataPath)), `${name}.sock`),
      inAgent: (name, create) => onDemand(new InlineComponent(name, create)),
      inProcess,
    },
  );
  const reloadCertificates = (): void => workers.forEach((worker) => worker.reloadCertificates());
  if (config.keys.cluster_ca) security.followIssued(reloadCertificates);
  return {
    components,
    relay: xds.relay,
    reload(next) {
      inForce = next;
      xds.reload();
      if (security.internalRpc !== 'plain') reloadCertificates();
    },
    close() {
      xds.close();
      if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
    },
  };
}
