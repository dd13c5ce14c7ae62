import { comparable, recordings, type Answer, type Request } from './recordings';
import { Replay } from './replay';

/**
 * Rules between several entries, and filter expressions, are checked elsewhere. Near instances come first, and services limit their
 * requests, without Consul Enterprise.
 */
const ELSEWHERE =
  /Rate limiting is a consul enterprise feature|Prioritize-by-locality|discovery chain|incompatible with L7|AllowEnablingPermissiveMutualTLS|is not a valid expression|Invalid query parameter/;

const AREAS = /^(config|config-defaults|config-gateways|intention-exact|exported-services|ui-modern):/;

function inOrder({ unordered }: Request, { json, text }: Answer): unknown {
  const value = comparable(json);
  if (!Array.isArray(value) || !unordered?.includes('$')) return { json: value, text };
  return { json: value.map((one) => JSON.stringify(one)).sort(), text };
}

/** Consul's answers and those of this package, in the order of the requests. */
const replay = new Replay();
const cases = recordings()
  .filter(({ name }) => AREAS.test(name))
  .flatMap((request) => {
    const { name, answer } = request;
    if (answer.json === undefined && answer.text === undefined) return [];
    if (ELSEWHERE.test(answer.text ?? '')) return [];
    const own = replay.answer(request);
    if (own) return [{ name, own: inOrder(request, own), recorded: inOrder(request, answer) }];
    if (answer.json === true) replay.keep(request);
    return [];
  });

test('most of the recorded requests can be answered', () => {
  expect(cases.length).toBeGreaterThan(140);
});

test.each(cases)('$name', ({ own, recorded }) => expect(own).toEqual(recorded));
