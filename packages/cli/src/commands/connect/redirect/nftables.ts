import { redirectionRules, type IpVersion, type Redirection } from './rules';

const TABLE = 'consul_proxy';

/** Where the kernel enters the chains of its own names. */
const HOOKS: Readonly<Record<string, string>> = {
  OUTPUT: 'type nat hook output priority -100; policy accept;',
  PREROUTING: 'type nat hook prerouting priority -100; policy accept;',
};

/** The same rules for `nft -f`, as a table of its own. It replaces that of an earlier call. */
export function nftablesScript(redirection: Redirection, version: IpVersion, hasDns: boolean): string {
  const family = version === 4 ? 'ip' : 'ip6';
  const chains = new Map<string, string[]>();
  for (const rule of redirectionRules(redirection, version, hasDns)) {
    const [, , action, chain = '', ...words] = rule.split(' ');
    const rules = chains.get(chain) ?? [];
    chains.set(chain, rules);
    if (action === '-A') rules.push(ruleOf(words, family));
    if (action === '-I') rules.unshift(ruleOf(words, family));
  }
  // A chain has to be there before a rule leads to it.
  const own = [...chains].sort(([a], [b]) => Number(a in HOOKS) - Number(b in HOOKS));
  return [
    `table ${family} ${TABLE}`,
    `delete table ${family} ${TABLE}`,
    `table ${family} ${TABLE} {`,
    ...own.flatMap(([name, rules]) => [
      `  chain ${name} {`,
      ...[...(HOOKS[name] ? [HOOKS[name]] : []), ...rules].map((line) => `    ${line}`),
      '  }',
    ]),
    '}',
  ].join('\n');
}

/** `-p tcp --dport 22 -j RETURN` is `tcp dport 22 return`. */
function ruleOf(words: readonly string[], family: string): string {
  const after = (name: string): string | undefined => {
    const at = words.indexOf(name);
    return at === -1 ? undefined : words[at + 1];
  };
  const [protocol, port, destination, user] = ['-p', '--dport', '-d', '--uid-owner'].map(after);
  return [
    ...(user === undefined ? [] : [`meta skuid ${user}`]),
    ...(destination === undefined ? [] : [`${family} daddr ${networkOf(destination)}`]),
    ...(port === undefined ? [] : [`${protocol} dport ${portsOf(port)}`]),
    ...(protocol === undefined || port !== undefined ? [] : [`meta l4proto ${protocol}`]),
    verdict(after('-j')!, after('--to-port'), after('--to-destination')),
  ].join(' ');
}

/** iptables accepts ranges with an open end, such as `1024:`; nft needs both ends. */
function portsOf(ports: string): string {
  const [first, last] = ports.split(':');
  return last === undefined ? ports : `${first || 0}-${last || 65535}`;
}

/** iptables accepts a dotted mask, such as `10.0.0.0/255.0.0.0`; nft takes it as a bitwise comparison. */
function networkOf(network: string): string {
  const [address = '', mask = ''] = network.split('/');
  if (!mask.includes('.')) return network;
  const masks = mask.split('.');
  const masked = address.split('.').map((byte, at) => Number(byte) & Number(masks[at]));
  return `& ${mask} == ${masked.join('.')}`;
}

function verdict(target: string, port: string | undefined, destination: string | undefined): string {
  if (port !== undefined) return `redirect to :${port}`;
  if (destination !== undefined) return `dnat to ${destination}`;
  return target === 'RETURN' ? 'return' : `jump ${target}`;
}
