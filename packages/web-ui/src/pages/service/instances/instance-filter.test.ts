import type { Instance } from '../instance';
import { selectInstances } from './instance-filter';

const instance = (at: number, Status = 'passing'): Instance =>
  ({
    Node: { Node: `ip-10-0-0-${at}`, Address: `10.0.0.${at}`, TaggedAddresses: null, Meta: null },
    Service: { ID: `web-${at}`, Service: 'web', Tags: at === 2 ? ['canary'] : [], Address: '', Port: 8000 },
    Checks: [
      { CheckID: 'c', Name: 'TCP', Status, Output: Status === 'passing' ? 'ok' : 'i/o timeout', ServiceID: 'web' },
    ],
  }) as unknown as Instance;
const all = Array.from({ length: 160 }, (_, at) => instance(at, at === 141 ? 'critical' : 'passing'));
const ids = (text: string, state: 'critical' | '' = ''): readonly string[] =>
  selectInstances(all, { text, state }).map(({ Service }) => Service.ID);

test('the failing one of 160 is the first; the others stay in their order', () => {
  expect(ids('').slice(0, 3)).toEqual(['web-141', 'web-0', 'web-1']);
});

test.each([
  ['timeout', ['web-141']],
  ['canary', ['web-2']],
  ['tag:canary', ['web-2']],
  ['tag:web', []],
  ['node:0-0-141', ['web-141']],
  ['10.0.0.7:8000', ['web-7']],
  [
    'ip-10-0-0-15 web-15',
    [
      'web-15',
      'web-150',
      'web-151',
      'web-152',
      'web-153',
      'web-154',
      'web-155',
      'web-156',
      'web-157',
      'web-158',
      'web-159',
    ],
  ],
])('%j finds %j', (text, expected) => expect(ids(text)).toEqual(expected));

test('by state', () => expect(ids('', 'critical')).toEqual(['web-141']));
