import { isObject } from '@tribune/http-api';
type Json = Readonly<Record<string, unknown>>;

/**
 * An answer of another datacenter as clients of this one need it (`translate_wan_addrs`): nodes and instances have the
 * addresses and ports at which they can be reached from outside.
 */
export function withWanAddresses(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withWanAddresses);
  if (!isObject(value)) return value;
  const { Node, Nodes, Service, Services, Instances } = value;
  return {
    ...value,
    ...addressesOf(value),
    ...(isObject(Node) && { Node: withWanAddresses(Node) }),
    ...(isObject(Service) && { Service: withWanAddresses(Service) }),
    ...(Array.isArray(Nodes) && { Nodes: withWanAddresses(Nodes) }),
    ...(Array.isArray(Instances) && { Instances: withWanAddresses(Instances) }),
    // A list, or instances by their ids.
    ...(Array.isArray(Services) && { Services: withWanAddresses(Services) }),
    ...(isObject(Services) && { Services: eachOf(Services) }),
  };
}

const eachOf = (instances: Json): Json =>
  Object.fromEntries(Object.entries(instances).map(([id, instance]) => [id, withWanAddresses(instance)]));

function addressesOf({
  Address,
  TaggedAddresses,
  Port,
  ServiceAddress,
  ServiceTaggedAddresses,
  ServicePort,
}: Json): Json {
  return {
    ...(isObject(TaggedAddresses) && {
      Address: addressFrom(Address, TaggedAddresses),
      ...(Port !== undefined && { Port: portFrom(Port, TaggedAddresses) }),
    }),
    ...(isObject(ServiceTaggedAddresses) && {
      ServiceAddress: addressFrom(ServiceAddress, ServiceTaggedAddresses),
      ServicePort: portFrom(ServicePort, ServiceTaggedAddresses),
    }),
  };
}

/** In Consul's order: an address of one version of IP comes before the general one. */
function addressFrom(address: unknown, tagged: Json): unknown {
  const at = (...names: readonly string[]): unknown => {
    const name = names.find((one) => tagged[one] !== undefined);
    const found = name === undefined ? undefined : tagged[name];
    return isObject(found) ? found.Address : found;
  };
  return at('wan_ipv6', 'lan_ipv6') || at('wan_ipv4', 'lan_ipv4') || at('wan') || address;
}

const portFrom = (port: unknown, { wan }: Json): unknown => (isObject(wan) && wan.Port) || port;
