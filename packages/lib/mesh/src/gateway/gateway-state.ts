import type { ServiceInstance } from '@tribune/model';
import { placeOf, sharedState, type CommonState } from '../common-state';
import { registrationOf } from '../registration/registration';
import type { Surroundings } from '../surroundings';
import { gatewayBindings, type GatewayBinding } from './bindings';

/** What gateways have in common. */
export interface GatewayState extends CommonState {
  readonly bindings: readonly GatewayBinding[];
  /** Why some of the configuration has no effect. */
  readonly problems: readonly string[];
}

export function gatewayState(instance: ServiceInstance, surroundings: Surroundings): GatewayState {
  const { configuration } = surroundings;
  const registration = registrationOf(instance, configuration);
  const common = sharedState(registration, placeOf(instance, surroundings), surroundings);
  return {
    ...common,
    address: instance.address,
    port: instance.port,
    bindings: gatewayBindings(instance, registration.Config, common.hosts),
    problems: registration.problems,
  };
}
