import { isDeepStrictEqual } from 'node:util';
import type { CheckDefinition, ServiceDefinition } from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import { localName, type StoredName } from '@tribune/tenancy';
import type { LocalServiceRecord } from './local-records';
import { failed, notFound } from './outcomes';
import { refusalOf, type ScriptPolicy } from './script-policy';
import { expandSidecar, type Registered, type SidecarOptions } from './sidecar';

export type DefinitionRules = ScriptPolicy & SidecarOptions;

/** What the configuration files define. */
export interface FileDefinitions {
  readonly services: readonly ServiceDefinition[];
  readonly checks: readonly CheckDefinition[];
}

/** The reasons for which definitions are refused. */
export type Refusals = ReadonlyMap<ServiceDefinition | CheckDefinition, string>;

export function examineService(
  definition: ServiceDefinition,
  fromFile: boolean,
  registered: () => readonly Registered[],
  rules: DefinitionRules,
): { readonly refusal: AgentOutcome | undefined; readonly sidecar?: ServiceDefinition } {
  if (definition.service.id === '') return { refusal: failed('ServiceID missing') };
  const sidecar = definition.sidecar ? expandSidecar(definition, registered, rules) : undefined;
  if (sidecar && 'problem' in sidecar) return { refusal: failed(sidecar.problem) };
  const wanted = [...definition.checks, ...(sidecar?.definition.checks ?? [])];
  const refusal = wanted.map((check) => refusalOf(check, fromFile, rules)).find(Boolean);
  return { refusal, sidecar: sidecar?.definition };
}

export function examineCheck(
  check: CheckDefinition,
  fromFile: boolean,
  exists: (id: StoredName) => boolean,
  rules: DefinitionRules,
): AgentOutcome | undefined {
  const { checkId, name, serviceId } = check;
  if (checkId === '' && name === '') return failed('CheckID missing');
  const refusal = refusalOf(check, fromFile, rules);
  if (refusal || serviceId === '' || exists(serviceId)) return refusal;
  return notFound(`ServiceID "${localName(serviceId)}" does not exist`);
}

/** Examines the definitions of files as a reload would load them. The services of the former files keep their ports meanwhile. */
export function refusalsOf(
  { services, checks }: FileDefinitions,
  present: readonly LocalServiceRecord[],
  rules: DefinitionRules,
): Refusals {
  const registered = new Map<string, Registered>(present.map((one) => [one.id, one]));
  const remaining = new Set<string>(present.flatMap(({ id, fromFile }) => (fromFile ? [] : id)));
  const refusals = new Map<ServiceDefinition | CheckDefinition, string>();
  for (const definition of services) {
    const { refusal, sidecar = definition } = examineService(definition, true, () => [...registered.values()], rules);
    if (refusal?.ok === false) refusals.set(definition, refusal.reason);
    for (const { service } of refusals.has(definition) ? [] : [definition, sidecar]) {
      registered.set(service.id, { id: service.id, service });
      remaining.add(service.id);
    }
  }
  for (const check of checks) {
    const refusal = examineCheck(check, true, (id) => remaining.has(id), rules);
    if (refusal?.ok === false) refusals.set(check, refusal.reason);
  }
  return refusals;
}

/** Returns the reasons that prevent a reload. A definition that has not changed never does, or it would block every new certificate. */
export function mistakesAmong(refusals: Refusals, former: FileDefinitions): readonly string[] {
  const known = [...former.services, ...former.checks];
  return [...refusals].flatMap(([refused, reason]) =>
    known.some((one) => isDeepStrictEqual(one, refused)) ? [] : reason,
  );
}
