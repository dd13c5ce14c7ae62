import type { BalanceOptions } from '@tribune/client';
import { injectOnDemand } from './on-demand';

/** Injects a `ServiceBalancer`: its `fetch('/path')` spreads requests over the healthy instances of the service. */
export function InjectService(name: string, options: BalanceOptions = {}): ParameterDecorator & PropertyDecorator {
  return injectOnDemand(`@tribune/nestjs/service ${name} ${JSON.stringify(options)}`, {
    decorator: 'InjectService',
    members: ['fetch', 'pick', 'choose', 'instances'],
    create({ tribune, lifetime }) {
      const balancer = tribune.services.balance(name, options);
      lifetime.addEventListener('abort', () => balancer.close(), { once: true });
      return balancer;
    },
  });
}
