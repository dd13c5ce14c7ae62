import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { RecursorNames } from './recursor-names';

test('the address of a recursor follows its name, and stays while the name cannot be resolved', async () => {
  const clock = new SimClock();
  const warnings = [];
  const answers = ['10.0.0.1', undefined, undefined, '10.0.0.2'];
  const names = new RecursorNames(
    { clock, logger: { ...silentLogger, warn: (text) => warnings.push(text) } },
    async () => {
      return answers.shift() ?? Promise.reject(new Error('no such host'));
    },
  );
  const seen = [];
  for (let round = 0; round < 5; round++) {
    seen.push(await names.addressOf('dns.example.com', 2000));
    await clock.elapse(round < 3 ? 30_000 : 1);
  }
  expect(seen).toEqual(['10.0.0.1', '10.0.0.1', '10.0.0.1', '10.0.0.1', '10.0.0.2']);
  expect(warnings).toEqual(['the name of a recursor cannot be resolved']);
});
