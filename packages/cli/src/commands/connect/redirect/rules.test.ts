import { nftablesScript } from './nftables';
import { redirectionRules, type Redirection } from './rules';

const redirection: Redirection = {
  proxyUser: '1234',
  inboundPort: 20000,
  outboundPort: 15001,
  dnsAddress: '',
  dnsPort: 0,
  excluded: { inboundPorts: ['9102'], outboundPorts: ['22'], outboundNetworks: ['10.0.0.0/8'], users: ['0'] },
};

/** As Consul's `sdk/iptables` makes them. */
test('the rules and their order are those of Consul', () => {
  expect(redirectionRules(redirection, 4, true)).toEqual([
    '-t nat -N CONSUL_PROXY_INBOUND',
    '-t nat -N CONSUL_PROXY_IN_REDIRECT',
    '-t nat -N CONSUL_PROXY_OUTPUT',
    '-t nat -N CONSUL_PROXY_REDIRECT',
    '-t nat -N CONSUL_DNS_REDIRECT',
    '-t nat -A CONSUL_PROXY_REDIRECT -p tcp -j REDIRECT --to-port 15001',
    '-t nat -A OUTPUT -p tcp -j CONSUL_PROXY_OUTPUT',
    '-t nat -A CONSUL_PROXY_OUTPUT -m owner --uid-owner 1234 -j RETURN',
    '-t nat -A CONSUL_PROXY_OUTPUT -d 127.0.0.1/32 -j RETURN',
    '-t nat -A CONSUL_PROXY_OUTPUT -j CONSUL_PROXY_REDIRECT',
    '-t nat -I CONSUL_PROXY_OUTPUT -p tcp --dport 22 -j RETURN',
    '-t nat -I CONSUL_PROXY_OUTPUT -d 10.0.0.0/8 -j RETURN',
    '-t nat -I CONSUL_PROXY_OUTPUT -m owner --uid-owner 0 -j RETURN',
    '-t nat -A CONSUL_PROXY_IN_REDIRECT -p tcp -j REDIRECT --to-port 20000',
    '-t nat -A PREROUTING -p tcp -j CONSUL_PROXY_INBOUND',
    '-t nat -A CONSUL_PROXY_INBOUND -p tcp -j CONSUL_PROXY_IN_REDIRECT',
    '-t nat -I CONSUL_PROXY_INBOUND -p tcp --dport 9102 -j RETURN',
  ]);
});

test.each([
  [4, '10.0.0.1', 0, ['', '10.0.0.1']],
  [4, '', 8600, ['-d 127.0.0.1 ', '127.0.0.1:8600']],
  [6, 'fd00::1', 8600, ['-d fd00::1 ', '[fd00::1]:8600']],
] as const)('questions to DNS over IPv%s go to %s, port %s', (version, dnsAddress, dnsPort, [only, target]) => {
  const rules = redirectionRules({ ...redirection, dnsAddress, dnsPort }, version, true);
  expect(rules.filter((rule) => rule.includes('--dport 53'))).toEqual([
    `-t nat -A CONSUL_DNS_REDIRECT -p udp ${only}--dport 53 -j DNAT --to-destination ${target}`,
    `-t nat -A CONSUL_DNS_REDIRECT -p tcp ${only}--dport 53 -j DNAT --to-destination ${target}`,
    `-t nat -A OUTPUT -p udp ${only}--dport 53 -j CONSUL_DNS_REDIRECT`,
    `-t nat -A OUTPUT -p tcp ${only}--dport 53 -j CONSUL_DNS_REDIRECT`,
  ]);
});

test('nftables gets the same rules', () => {
  const script = nftablesScript({ ...redirection, dnsPort: 8600 }, 4, true);
  expect(script.split('\n')).toEqual([
    'table ip consul_proxy',
    'delete table ip consul_proxy',
    'table ip consul_proxy {',
    '  chain CONSUL_PROXY_INBOUND {',
    '    tcp dport 9102 return',
    '    meta l4proto tcp jump CONSUL_PROXY_IN_REDIRECT',
    '  }',
    '  chain CONSUL_PROXY_IN_REDIRECT {',
    '    meta l4proto tcp redirect to :20000',
    '  }',
    '  chain CONSUL_PROXY_OUTPUT {',
    '    meta skuid 0 return',
    '    ip daddr 10.0.0.0/8 return',
    '    tcp dport 22 return',
    '    meta skuid 1234 return',
    '    ip daddr 127.0.0.1/32 return',
    '    jump CONSUL_PROXY_REDIRECT',
    '  }',
    '  chain CONSUL_PROXY_REDIRECT {',
    '    meta l4proto tcp redirect to :15001',
    '  }',
    '  chain CONSUL_DNS_REDIRECT {',
    '    ip daddr 127.0.0.1 udp dport 53 dnat to 127.0.0.1:8600',
    '    ip daddr 127.0.0.1 tcp dport 53 dnat to 127.0.0.1:8600',
    '  }',
    '  chain OUTPUT {',
    '    type nat hook output priority -100; policy accept;',
    '    ip daddr 127.0.0.1 udp dport 53 jump CONSUL_DNS_REDIRECT',
    '    ip daddr 127.0.0.1 tcp dport 53 jump CONSUL_DNS_REDIRECT',
    '    meta l4proto tcp jump CONSUL_PROXY_OUTPUT',
    '  }',
    '  chain PREROUTING {',
    '    type nat hook prerouting priority -100; policy accept;',
    '    meta l4proto tcp jump CONSUL_PROXY_INBOUND',
    '  }',
    '}',
  ]);
});

test.each([
  [4, ['ip daddr & 255.255.0.0 == 10.1.0.0 return', 'tcp dport 0-80 return', 'tcp dport 1024-65535 return']],
  [6, ['ip6 daddr fd00::/8 return', 'tcp dport 0-80 return', 'tcp dport 1024-65535 return']],
])('nftables gets the exclusions of IPv%s in its own notation', (version, rules) => {
  const outbound = { outboundPorts: ['1024:', ':80'], outboundNetworks: ['10.1.2.3/255.255.0.0', 'fd00::/8'] };
  const excluded = { inboundPorts: [], users: [], ...outbound };
  const script = nftablesScript({ ...redirection, excluded }, version, false);
  expect(script).toContain(['chain CONSUL_PROXY_OUTPUT {', ...rules, 'meta skuid'].join('\n    '));
});
