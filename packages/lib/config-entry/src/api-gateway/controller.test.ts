import type { Entries } from '../entries';
import { boundApiGateway } from '../kinds/bound-api-gateway';
import { httpRoute } from '../kinds/http-route';
import { entriesOf } from '../testing/entries';
import { bindApiGateways } from './controller';

/** What routes and gateways look like in detail is compared with Consul by `packages/dev/conformance`. */
const DEFAULTS = { Kind: 'service-defaults', Name: 'web', Protocol: 'http' };
const GATEWAY = { Kind: 'api-gateway', Name: 'gate', Listeners: [{ Name: 'web', Port: 80, Protocol: 'http' }] };
const ROUTE = { Kind: 'http-route', Name: 'r', Parents: [{ Name: 'gate' }], Rules: [{ Services: [{ Name: 'web' }] }] };

/** The entries after the changes. */
const bound = (entries: Entries, now: string): Entries =>
  entriesOf(DEFAULTS, ...[...bindApiGateways(entries, now)].flatMap(({ entry }) => (entry ? [entry] : [])));

const timesOf = (entries: Entries): unknown =>
  entries
    .get(httpRoute, 'r')!
    .Status.Conditions!.map(({ Type, Reason, LastTransitionTime }) => [`${Type} ${Reason}`, LastTransitionTime]);

test('a condition keeps its time until it changes', () => {
  const first = bound(entriesOf(DEFAULTS, GATEWAY, ROUTE), '2026-01-01T00:00:00Z');
  expect(timesOf(first)).toEqual([
    ['Accepted Accepted', '2026-01-01T00:00:00Z'],
    ['Bound Bound', '2026-01-01T00:00:00Z'],
  ]);
  const route = first.get(httpRoute, 'r')!;
  expect(timesOf(bound(first, '2026-01-02T00:00:00Z'))).toEqual(timesOf(first));
  expect(timesOf(bound(entriesOf(DEFAULTS, route), '2026-01-03T00:00:00Z'))).toEqual([
    ['Accepted Accepted', '2026-01-01T00:00:00Z'],
    ['Bound GatewayNotFound', '2026-01-03T00:00:00Z'],
  ]);
});

test('what was bound to a deleted gateway is deleted', () => {
  const entries = bound(entriesOf(DEFAULTS, GATEWAY, ROUTE), '2026-01-01T00:00:00Z');
  const left = entriesOf(entries.get(boundApiGateway, 'gate')!);
  expect([...bindApiGateways(left, '2026-01-01T00:00:00Z')]).toEqual([
    { kind: 'bound-api-gateway', name: 'gate', entry: undefined },
  ]);
});
