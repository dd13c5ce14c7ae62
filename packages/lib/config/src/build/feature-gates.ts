import type { PlainValue } from '@tribune/formats/hcl';
import { FEATURE_GATES, type GateChoices } from '@tribune/model';
import type { DecodedAgent } from '../schema/agent-fields';
import { isObject } from '../schema/kinds';
import type { Report } from './addresses';

const VALUES: ReadonlyMap<unknown, boolean> = new Map<unknown, boolean>([
  [true, true],
  [false, false],
  ['enabled', true],
  ['disabled', false],
]);
const KEY = 'feature_gates.bootstrap';

/** The gates that a new datacenter begins with. */
export function buildFeatureGates(given: DecodedAgent, report: Report): GateChoices {
  const pairs = pairsOf(given);
  const wrong = pairs.find(([, value]) => !VALUES.has(value));
  if (wrong) report(`${KEY}.${wrong[0]}`, 'must be "enabled" or "disabled"');
  return Object.fromEntries(
    pairs
      .filter(([name, value]) => isKnown(name) && VALUES.has(value))
      .map(([name, value]) => [name, { enabled: VALUES.get(value)!, source: 'bootstrap' }]),
  );
}

/** What is off anyway needs no warning. */
export const featureGateWarnings = (given: DecodedAgent): readonly string[] =>
  pairsOf(given)
    .filter(([name, value]) => !isKnown(name) && VALUES.get(value))
    .map(([name]) => `${KEY}: ${JSON.stringify(name)} has no effect: there is no such feature`);

const isKnown = (name: string): boolean => FEATURE_GATES.some((gate) => gate.name === name);

/** HCL has blocks as a list of one. */
function pairsOf({ feature_gates: { bootstrap } }: DecodedAgent): readonly (readonly [string, PlainValue])[] {
  const map = Array.isArray(bootstrap) ? (bootstrap[0] as PlainValue) : bootstrap;
  return isObject(map) ? Object.entries(map) : [];
}
