import { CHOSEN_ADDRESSES, PEER_ADDRESS, VIRTUAL_ADDRESS } from '@tribune/model';
import { TestLog } from '../testing/consul-log';

const SWITCHES = ['virtual-ips', 'virtual-ips-term-gateway'].map((Key) => ({ Key, Value: 'true' }));

let log;
const register = (Service, more = {}) => log.apply(0, { Node: 'n', Service: { ID: Service, Service, ...more } });
const native = (name) => register(name, { Connect: { Native: true } });
const deregister = (ServiceID) => log.apply(1, { Node: 'n', ServiceID });
const link = (...names) => log.configure('terminating-gateway', 'out', { Services: names.map((Name) => ({ Name })) });
const hosts = () =>
  Object.fromEntries(Object.entries(log.entries(VIRTUAL_ADDRESS)).map(([name, ip]) => [name, Number(ip.slice(8))]));

describe.each(['log', 'snapshot'])("with Consul's switches in the %s", (place) => {
  beforeEach(async () => {
    log = await TestLog.after(...(place === 'snapshot' ? SWITCHES.map((entry) => [31, entry]) : []));
    if (place === 'log') for (const Entry of SWITCHES) log.apply(31, { Entry });
  });

  test('an address that was chosen belongs to the last service that got it', () => {
    const choose = (Name, ...ManualIPs) => log.apply(43, { Service: { ServiceName: { Name } }, ManualIPs });
    for (const service of ['web', 'api']) native(service);
    choose('Web', '10.1.0.2', '10.1.0.1');
    choose('api', '10.1.0.2');
    choose('nobody', '10.1.0.1');
    expect(log.entries(CHOSEN_ADDRESSES)).toEqual({
      web: { addresses: ['10.1.0.1'], since: expect.any(Number) },
      api: { addresses: ['10.1.0.2'], since: expect.any(Number) },
    });
  });

  test('the services of a terminating gateway get addresses, and its instances list them', () => {
    register('out', { Kind: 'terminating-gateway' });
    link('db', '*');
    native('web');
    expect(hosts()).toEqual({ db: 1, '*': 2, web: 3 });
    link('web');
    expect(hosts()).toEqual({ db: 1, '*': 2, web: 3 });
    expect(log.tables.services.get('n', 'out').taggedAddresses).toEqual({
      'consul-virtual:web': { address: '240.0.0.3', port: 0 },
    });
  });

  test('a gateway without instances releases the addresses of its former services', () => {
    link('db', 'web');
    link('web');
    expect(hosts()).toEqual({ web: 2 });
  });

  test('the address that was released last is assigned next', () => {
    for (const service of ['a', 'b']) native(service);
    for (const service of ['a', 'b']) deregister(service);
    for (const service of ['c', 'd']) native(service);
    expect(hosts()).toEqual({ c: 2, d: 3 });
  });

  test('an address outlives the last sidecar, and the entry of its gateway', () => {
    register('web-proxy', { Kind: 'connect-proxy', Proxy: { DestinationServiceName: 'web' } });
    link('db');
    deregister('web-proxy');
    log.configure('terminating-gateway', 'out', {}, 'delete');
    expect(hosts()).toEqual({ web: 1, db: 2 });
  });

  test('an imported service takes an address, and a rejected registration takes none', () => {
    log.apply(0, {
      Node: 'n',
      PeerName: 'east',
      Service: { Service: 'db', PeerName: 'east', Connect: { Native: true } },
    });
    const Check = { Node: 'other', CheckID: 'c' };
    expect(log.apply(0, { Node: 'n', Service: { ID: 'a', Service: 'a', Connect: { Native: true } }, Check })).toBe(
      false,
    );
    native('web');
    expect([log.entries(PEER_ADDRESS), hosts()]).toEqual([{ 'east/db': '240.0.0.1' }, { web: 2 }]);
  });
});
