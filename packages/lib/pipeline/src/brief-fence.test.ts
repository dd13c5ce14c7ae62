import { BriefFence } from './brief-fence';

function setUp() {
  const attempts = [];
  const view = { disconnectedMs: 0 };
  const tryPass = () => new Promise((resolve, reject) => attempts.push({ resolve, reject }));
  return { attempts, view, fence: new BriefFence({ tryPass }, view) };
}

async function hasEndedAfter(ms, promise) {
  let hasEnded = false;
  void promise.then(() => (hasEnded = true));
  await jest.advanceTimersByTimeAsync(ms);
  return hasEnded;
}

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

test.each(['resolve', 'reject'])('a read waits for its fence, which may %s', async (outcome) => {
  const { attempts, fence } = setUp();
  const passed = fence.pass();
  expect(await hasEndedAfter(499, passed)).toBe(false);
  attempts[0][outcome](true);
  expect(await hasEndedAfter(0, passed)).toBe(true);
  await jest.advanceTimersByTimeAsync(1_000);
  expect(fence.pass()).toBeInstanceOf(Promise);
});

test('after half a second of silence, no read waits until that fence has ended', async () => {
  const { attempts, fence } = setUp();
  expect(await hasEndedAfter(500, fence.pass())).toBe(true);
  expect(fence.pass()).toBeUndefined();
  attempts[0].resolve(false);
  await jest.advanceTimersByTimeAsync(0);
  expect(fence.pass()).toBeInstanceOf(Promise);
});

test('an agent without servers requests no fence', () => {
  const { attempts, view, fence } = setUp();
  view.disconnectedMs = 501;
  expect([fence.pass(), attempts.length]).toEqual([undefined, 0]);
});
