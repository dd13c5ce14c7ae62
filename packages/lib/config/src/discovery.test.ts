import * as cloud from '@tribune/cloud';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { DiscoveredList } from './discovery';

jest.mock('@tribune/cloud', () => ({ ...jest.requireActual('@tribune/cloud'), discover: jest.fn() }));
const discover = jest.mocked(cloud.discover);

test('a list asks at most once in its interval, and keeps its addresses while the cloud is away', async () => {
  const clock = new SimClock();
  discover.mockResolvedValueOnce(['b']).mockRejectedValueOnce(new Error('503')).mockResolvedValue(['c']);
  const list = new DiscoveredList(['a', 'provider=k8s'], 1_000, { clock, logger: new RecordingLogger() });
  const seen = [list.addresses];
  for (const ms of [500, 500, 500, 500, 500]) {
    await clock.elapse(ms);
    seen.push(list.addresses);
  }
  expect(seen.map((addresses) => addresses.join(''))).toEqual(['a', 'ab', 'ab', 'ab', 'ab', 'ac']);
  expect(discover).toHaveBeenCalledTimes(3);
});
