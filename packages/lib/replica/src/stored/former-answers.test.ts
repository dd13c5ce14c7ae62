import { FormerAnswers } from './former-answers';
import { Recall } from './recall';

const question = { secret: 'app', topics: [{ kind: 'service', service: 'web' }] };

afterEach(() => jest.restoreAllMocks());

test.each([
  ['outlasts a request for a permit that was lost with its feed', false, 'stored'],
  ['ends if the servers give no permits, and so respond themselves', true, undefined],
])('an answer of the former cluster %s', async (_, areUnavailable, expected) => {
  jest.spyOn(Recall.prototype, 'newest').mockReturnValue({ value: 'stored' });
  const marks = new Map();
  const former = new FormerAnswers({
    entries: { get: (key) => marks.get(key), put: (key) => marks.set(key, {}) },
    permits: { get: () => Promise.resolve(undefined), isRefused: () => false, areUnavailable },
    outage: { confirm: () => Promise.resolve(false), isSuspected: false },
    current: { newest: () => undefined },
    applicant: (token) => ({ token }),
    clock: { wallMs: () => 0 },
  });
  expect((await former.find(question))?.value).toBe(expected);
});
