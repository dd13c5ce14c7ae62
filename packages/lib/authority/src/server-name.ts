/** Without the domain: of a server in any datacenter, and as peered clusters know it (`server.dc1.peering.….consul`). */
const SERVER = /(^|\.)server\.[^.]+(\.peering\.[^.]+)?$/;

/** Agents trust a certificate with such a name as that of a server. `ownName`: that of this server, `server.dc1.consul`. */
export function isServerName(name: string, ownName: string): boolean {
  const domain = ownName.replace(/^server\.[^.]+\./, '').toLowerCase();
  // With a dot at its end, it is the same name.
  const bare = name.toLowerCase().replace(/\.$/, '');
  return [domain, 'consul'].some((one) => bare.endsWith(`.${one}`) && SERVER.test(bare.slice(0, -one.length - 1)));
}

/** Of gateways. With the name of a server in the place of the asterisk, it would be one in a datacenter called `ingress` or `api-gateway`. */
const GATEWAY = /^\*\.(ingress|api-gateway)\./;

/** The same for names of gateways, which may begin with an asterisk. */
export const coversServerName = (name: string, ownName: string): boolean =>
  !GATEWAY.test(name) && isServerName(name.replace(/^\*\./, 'server.'), ownName);
