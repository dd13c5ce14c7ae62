import { eventually } from '@tribune/testkit';
import { checkOut } from '../../src/lab/windows-checkout';
import { ask, installNode } from '../../src/lab/windows-programs';
import { Wine } from '../../src/lab/wine';

let wine: Wine;
const inCheckout = (line) => ['cmd', '/C', `cd C:\\my src && ${line}`];

beforeAll(async () => {
  wine = await Wine.start();
  await Promise.all([installNode(wine), checkOut(wine, 'C:\\my src')]);
});
afterAll(() => wine.sandbox.dispose());

test('npm run build', async () => {
  const output = await wine.run(...inCheckout('npm run build'));
  expect(output).toContain('Built:');
  expect(output).not.toContain('no code cache');
});

test('npm start', async () => {
  const started = wine.start(...inCheckout('npm start'));
  await started.prints('The agent is up');
  await eventually('the web UI', () => ask(wine, 'GET /ui/'));
  await wine.run(...inCheckout('node_modules\\.bin\\tribune leave'));
  expect(await started.ended).toBe(0);
});

test('npm test', async () => {
  expect(await wine.run(...inCheckout('npm test'))).toMatch(/\n\d{4,} passed, 0 failed, \d+ skipped\n$/);
});
