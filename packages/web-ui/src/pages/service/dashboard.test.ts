import { dashboardOf } from './dashboard';

test.each([
  ['https://g/d?s={{Service.Name}}&dc={{ Datacenter }}', 'https://g/d?s=a%2Fb%20c&dc=dc1'],
  ['https://g/{{Service.Partition}}/{{Service.Namespace}}', 'https://g/eu/shop'],
  ['https://g/{{Service.Unknown}}', 'https://g/'],
  ['javascript:alert(1)', undefined],
  ['', undefined],
  [undefined, undefined],
])('%s', (template, url) =>
  expect(dashboardOf(template, 'a/b c', 'dc1', { partition: 'eu', namespace: 'shop' })).toBe(url),
);
