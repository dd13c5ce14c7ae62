import { withCentralConfig } from './central-config';
import { entriesOf } from './testing/entries';

const exposing = (Kind: string, Name: string, Expose: object) => ({ Kind, Name, Expose });
const defaults = entriesOf(
  exposing('proxy-defaults', 'global', { Checks: true, Paths: [{ Path: '/all', ListenerPort: 1 }] }),
  exposing('service-defaults', 'api', { Paths: [{ Path: '/own', ListenerPort: 2 }] }),
);
const exposed = (service: string, Expose?: object): unknown => withCentralConfig(service, { Expose }, defaults).Expose;

test('a registration that exposes nothing gets what entries expose, as does one that says so', () => {
  const all = { Checks: true, Paths: [expect.objectContaining({ Path: '/all' })] };
  expect(exposed('web')).toEqual(all);
  expect(exposed('web', { Checks: false, Paths: [] })).toEqual(all);
});

test('the registration comes before the entry of the service, and that one before the one for all', () => {
  expect(exposed('api')).toEqual({ Checks: true, Paths: [expect.objectContaining({ Path: '/own' })] });
  expect(exposed('api', { Paths: [{ Path: '/mine' }] })).toEqual({ Checks: true, Paths: [{ Path: '/mine' }] });
});
