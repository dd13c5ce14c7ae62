import { dnsGatewayDefaults, dnsSettingsDefaults } from './options';
import { validateDnsOptions } from './options-validation';

it('options that cannot be are refused with field, value and rule', () => {
  const settings = {
    ...dnsSettingsDefaults,
    nodeTtl: -1,
    recursors: ['x y'],
    udpAnswerLimit: 0.5,
    recursorTimeoutMs: 0,
  };
  const bounds = { ...dnsGatewayDefaults.bounds, waitingMax: 0 };
  const wrong = { ...dnsGatewayDefaults, domain: 'a..b', addresses: ['localhost'], port: 70_000, settings, bounds };
  expect(validateDnsOptions(wrong)).toEqual([
    'domain: "a..b" is not a domain name',
    'addresses: "localhost" is not an IP address',
    'port: 70000 is not between 0 and 65535',
    'bounds.waitingMax: 0 is not a positive whole number',
    'nodeTtl: -1 is not a whole number of seconds',
    'udpAnswerLimit: 0.5 is not a whole number',
    'recursorTimeoutMs: 0 is not positive',
    'recursors: "x y" is not an IP address or host name with or without a port',
  ]);
});
