import { optionsOf } from './options';

const HOSTS = [1, 2, 3, 4, 5, 6].map((last) => `192.0.2.${last}`);

test.each([',', ', ', ' ', '\r\n'])('hosts may be separated by %j', (separator) => {
  expect(optionsOf(['--hosts', HOSTS.join(separator) + separator]).hosts).toEqual(HOSTS);
});

test.each([
  ['--hosts', HOSTS.slice(1).join()],
  ['--hosts', [...HOSTS.slice(1), HOSTS[1]].join()],
  ['--hosts', [...HOSTS.slice(1), 'db-1'].join()],
  ['--hosts', ''],
  ['--hours', '2h'],
  ['--scale', '0'],
  ['--huors', '2'],
])('%s "%s" is refused by name', (flag, value) => {
  expect(() => optionsOf([flag, value])).toThrow(flag);
});
