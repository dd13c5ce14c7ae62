import { dnsGatewayDefaults } from '@tribune/dns-gateway';
import { translated } from '../../testing/test-programs';

async function read(...argv: string[]) {
  const { config, admin } = await translated('dns-gateway', ...argv);
  return {
    gateway: config.pieces.options['dns-gateway'],
    admin,
    catalogAddress: config.pieces.addresses['catalog-api'],
  };
}

describe('the command line', () => {
  it('means the defaults when nothing is given', async () => {
    const { gateway, admin, catalogAddress } = await read();
    expect(gateway).toEqual(dnsGatewayDefaults);
    expect([admin, catalogAddress]).toEqual([{ host: '127.0.0.1', port: 8601 }, '127.0.0.1:8502']);
  });

  it('takes every setting of dns_config', async () => {
    const { gateway } = await read(
      ...['--dns-address=10.0.0.1, 10.0.0.2:53', '--domain', 'corp', '--alt-domain=alt.corp', '--datacenter', 'east'],
      ...['--node-ttl=10s', '--service-ttl=web=1m,*=5s', '--only-passing=true', '--enable-truncate=true'],
      ...['--udp-answer-limit=5', '--a-record-limit=7', '--disable-compression=true', '--order-by-weight=true'],
      ...['--enable-additional-node-meta-txt=false', '--recursors=10.0.0.9,[fd00::1]:53', '--recursor-strategy=random'],
      ...['--recursor-timeout=500ms', '--soa-min-ttl=30', '--translate-wan-addrs=true', '--locality=eu/a'],
    );
    expect(gateway).toMatchObject({
      domain: 'corp',
      altDomain: 'alt.corp',
      datacenter: 'east',
      port: 53,
      addresses: ['10.0.0.1', '10.0.0.2'],
    });
    expect(gateway.settings).toEqual({
      ...{ nodeTtl: 10, serviceTtl: { web: 60, '*': 5 }, onlyPassing: true, enableTruncate: true, udpAnswerLimit: 5 },
      ...{ aRecordLimit: 7, disableCompression: true, enableAdditionalNodeMetaTxt: false, recursorStrategy: 'random' },
      ...{ recursors: ['10.0.0.9', '[fd00::1]:53'], recursorTimeoutMs: 500, translateWanAddrs: true },
      orderByWeight: true,
      soa: { ...dnsGatewayDefaults.settings.soa, minTtl: 30 },
      locality: { region: 'eu', zone: 'a' },
    });
  });

  it('tells all that is wrong at once, by name', async () => {
    const wrong = ['--dns-address=nowhere', '--node-ttl=soon', '--only-passing=perhaps', '--soa-retry=-1'];
    expect(await read(...wrong).catch((error) => error.detail.problems)).toEqual([
      '--dns-address: "nowhere" is not host:port',
      '--soa-retry: "-1" is not a number of 0 or more',
      '--node-ttl: "soon" is not a duration like 10s',
      '--only-passing: "perhaps" is not one of true, false',
    ]);
  });
});
