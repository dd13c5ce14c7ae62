import { isObject } from '@tribune/http-api';

/** A switch of the datacenter for a feature that changes what existing configuration does. All are off until an operator opens them. */
export interface FeatureGate {
  readonly name: string;
  readonly description: string;
  /** The package that asks for it. */
  readonly owner: string;
}

/** Those of Consul 2.1 whose features exist here. */
export const FEATURE_GATES: readonly FeatureGate[] = [
  {
    name: 'api-gateway-upstream-routing',
    description: 'Routes of API gateways obey the service-router entries of their services',
    owner: 'mesh',
  },
  {
    name: 'localized-dns',
    description: 'Transparent proxies answer DNS for the services that they lead to',
    owner: 'mesh',
  },
];

/** The setting with the chosen gates. */
export const FEATURE_GATE_SETTING = 'feature-gates';

/** What was chosen for a gate, and by whom: the configuration of the first server, or an operator. */
export interface GateChoice {
  readonly enabled: boolean;
  readonly source: 'bootstrap' | 'operator';
}

/** By the name of the gate. Also those that only other versions know. */
export type GateChoices = Readonly<Record<string, GateChoice>>;

/** The value of the setting. */
export const gateChoices = (value: string): GateChoices => JSON.parse(value) as GateChoices;

/** Why a text is no value for the setting; undefined when it is one. */
export function gateChoicesProblem(text: string): string | undefined {
  let given: unknown;
  try {
    given = JSON.parse(text);
  } catch {
    return 'not valid JSON';
  }
  if (!isObject(given)) return 'must be a JSON object';
  const wrong = Object.entries(given as Readonly<Record<string, Partial<GateChoice> | null>>).find(
    ([, choice]) => typeof choice?.enabled !== 'boolean' || !SOURCES.includes(choice.source),
  );
  return wrong && `${JSON.stringify(wrong[0])} has no choice`;
}

const SOURCES: readonly unknown[] = ['bootstrap', 'operator'] satisfies readonly GateChoice['source'][];
