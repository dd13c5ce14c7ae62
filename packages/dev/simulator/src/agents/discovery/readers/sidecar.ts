import { TOKENS } from '../../settings';
import { Envoy } from './envoy';
import { healthyEndpoints } from './envoy-resources';
import type { Watch } from './watches';

/** The sidecar of a service. It asks for everything on each stream, and keeps its listeners while it is cut off. */
export class Sidecar {
  /** By the first part of their names: `public_listener`, or an upstream. */
  readonly listeners = new Map<string, Buffer>();

  constructor(
    private readonly service: string,
    private readonly namespace: string,
  ) {}

  endpointsOf(upstream: string): Watch {
    return {
      ...{ via: `xDS endpoints of ${upstream}`, services: [upstream], selection: 'usable' },
      follow: async ({ cluster, ended }, agent, see) => {
        const applied = (kind: string, name: string, value: Buffer): void => {
          if (kind === 'listeners') this.listeners.set(/(\w+):/.exec(name)?.[1] ?? name, value);
          if (kind === 'endpoints' && name.startsWith(`${upstream}.`)) see(healthyEndpoints(value));
        };
        const id = `${this.service}-sidecar-proxy`;
        const envoy = new Envoy({ id, namespace: this.namespace, token: TOKENS.application, applied });
        return (await envoy.connect(cluster.clients, agent, ended)).text;
      },
    };
  }
}
