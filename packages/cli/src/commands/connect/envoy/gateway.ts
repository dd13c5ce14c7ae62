import { networkInterfaces } from 'node:os';
import { isIP } from 'node:net';
import { CommandError } from '../../../errors/command-error';
import type { JsonObject } from '../../../json/exact-json';
import { splitAddress, type HostPort } from '../../../network/address';

/** Kinds of gateways by the value of `-gateway`. */
export const GATEWAYS: Readonly<Record<string, string>> = {
  api: 'api-gateway',
  ingress: 'ingress-gateway',
  mesh: 'mesh-gateway',
  terminating: 'terminating-gateway',
};

const DEFAULT_PORT = 8_443;

/** `address:port`, an IP address, or nothing for port 8443 on all addresses. Templates such as `{{ GetPrivateIP }}` are filled in. */
export function gatewayAddress(flag: string, text: string): HostPort {
  if (text === '') return { host: '', port: DEFAULT_PORT };
  const given = text.includes('{{') ? expanded(text) : text;
  if (isIP(given)) return { host: given, port: DEFAULT_PORT };
  const address = splitAddress(given);
  if (!address) throw new CommandError(`-${flag}: ${JSON.stringify(text)} is not address:port`);
  return address;
}

function expanded(text: string): string {
  const { expandAddress } = require('@tribune/config') as typeof import('@tribune/config');
  return expandAddress(text);
}

export interface Gateway {
  readonly kind: string;
  readonly id: string;
  readonly name: string;
  readonly lan: HostPort;
  /** Undefined: it has no address for other datacenters. */
  readonly wan: HostPort | undefined;
  /** Names and addresses of listeners, in the place of the default ones. */
  readonly bind: ReadonlyMap<string, string>;
  readonly exposesServers: boolean;
  readonly deregisterAfter: string;
  /** Where the agent listens on this machine. */
  readonly loopback: string;
}

/** The registration of a gateway, with a check of its port. */
export function gatewayRegistration(gateway: Gateway): JsonObject {
  const { kind, id, name, lan, wan, exposesServers } = gateway;
  const addresses = {
    ...(lan.host !== '' && { lan: serviceAddress(lan) }),
    ...(wan && wan.host !== '' && { wan: serviceAddress(wan) }),
  };
  const config = listenerSettings(gateway);
  return {
    Kind: kind,
    Name: name,
    ID: id,
    Address: lan.host,
    Port: lan.port,
    TaggedAddresses: addresses,
    ...(exposesServers && { Meta: { 'consul-wan-federation': '1' } }),
    ...(config && { Proxy: { Config: config } }),
    // An API gateway has no listener until it is configured.
    ...(kind !== 'api-gateway' && { Check: portCheck(gateway) }),
  };
}

const serviceAddress = ({ host, port }: HostPort): JsonObject => ({ Address: host, Port: port });

function portCheck({ kind, lan, loopback, deregisterAfter }: Gateway): JsonObject {
  const host = lan.host || loopback;
  return {
    Name: `${kind} listening`,
    TCP: `${host.includes(':') ? `[${host}]` : host}:${lan.port}`,
    Interval: '10s',
    DeregisterCriticalServiceAfter: deregisterAfter,
  };
}

/** Where Envoy listens, if not where the registration says. */
function listenerSettings({ bind, lan, wan }: Gateway): JsonObject | undefined {
  if (bind.size > 0)
    return {
      envoy_gateway_no_default_bind: true,
      envoy_gateway_bind_addresses: Object.fromEntries(
        [...bind].map(([name, address]) => [name, serviceAddress(gatewayAddress('bind-address', address))]),
      ),
    };
  if (lan.host !== '' && !isOwn(lan.host))
    throw new CommandError(
      `-address: ${lan.host} is no address of this machine. Name one with -bind-address, such as default=0.0.0.0:${lan.port}`,
    );
  return lan.host !== '' && wan && isOwn(wan.host)
    ? { envoy_gateway_no_default_bind: true, envoy_gateway_bind_tagged_addresses: true }
    : undefined;
}

const isOwn = (address: string): boolean =>
  Object.values(networkInterfaces()).some((own) => own?.some((one) => one.address === address));
