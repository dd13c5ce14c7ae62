import { selectPart, SERVICES_MAX } from './map-selection';

const call = (Source, Destination, Access = 'allow') => ({ Source, Destination, Access, IsRegistered: true });
const chain = Array.from({ length: 1_499 }, (_, at) => call(`s${at}`, `s${at + 1}`, at === 900 ? 'deny' : 'allow'));
const select = (filter) =>
  selectPart(chain, { focus: '', depth: 1, text: '', only: '', ...filter }, (name) => name === 's700');

test('of a large mesh, denied calls and failing services are drawn first', () => {
  const { services, matching } = select({});
  expect(matching).toEqual({ services: 1_500, calls: 1_499 });
  expect(services).toEqual(['s699', 's700', 's701', 's900', 's901']);
  expect(select({ text: 's' }).services).toHaveLength(SERVICES_MAX);
});

test('a focus shows callers and callees up to a depth', () => {
  expect(select({ focus: 's5' }).services).toEqual(['s4', 's5', 's6']);
  expect(select({ focus: 's5', depth: 2 }).services).toEqual(['s3', 's4', 's5', 's6', 's7']);
});

test('filters keep the calls with a matching end', () => {
  expect(select({ only: 'denied' }).services).toEqual(['s900', 's901']);
  expect(select({ only: 'failing' }).services).toEqual(['s699', 's700', 's701']);
  expect(select({ text: 'S1499' }).services).toEqual(['s1498', 's1499']);
});
