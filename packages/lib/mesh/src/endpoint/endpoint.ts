import { isAnswered, localityOf, type CheckServiceNode, type Locality } from '@tribune/model';
import { ipVersion } from '@tribune/platform';

/** Where an instance, or a gateway in front of it, accepts connections. */
export interface Endpoint {
  readonly address: string;
  readonly port: number;
  readonly isHealthy: boolean;
  /** Its share of the requests, from 1 to 128. */
  readonly weight: number;
  /** Where it is, if that is known. */
  readonly locality?: Locality;
}

/** Returns whether the address is a host name. */
export const isNamed = ({ address }: Endpoint): boolean => ipVersion(address) === 0;

const WEIGHT_MAX = 128;

export interface EndpointOptions {
  /** Instances with warnings count as unhealthy. */
  readonly onlyPassing?: boolean;
  /** Reached from another datacenter. */
  readonly isRemote?: boolean;
}

export function endpointOf(instance: CheckServiceNode, { onlyPassing, isRemote }: EndpointOptions = {}): Endpoint {
  const weight = weightOf(instance);
  const locality = localityOf(instance);
  return {
    ...addressOf(instance, isRemote ?? false),
    isHealthy: weight > 0 && isAnswered(instance, onlyPassing === true),
    weight: Math.min(Math.max(weight, 1), WEIGHT_MAX),
    ...(locality && { locality }),
  };
}

/** A protected instance gets requests as if it were healthy. */
const weightOf = ({ service: { weights, isProtected }, checks }: CheckServiceNode): number =>
  !isProtected && checks.some(({ status }) => status === 'warning') ? weights.warning : weights.passing;

/** The address of the instance, else that of its node. Other datacenters use the addresses for the WAN. */
function addressOf({ node, service }: CheckServiceNode, isRemote: boolean): Pick<Endpoint, 'address' | 'port'> {
  const wide = isRemote ? service.taggedAddresses?.wan : undefined;
  const port = wide?.port || service.port;
  const ofNode = (isRemote && node.taggedAddresses?.wan) || node.address;
  return { address: wide?.address || service.address || ofNode, port };
}
