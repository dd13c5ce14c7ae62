import { MapReading, type ValueOf } from '@tribune/http-api';
import { CONSUL_VERSION } from '@tribune/platform';
import type { StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { proxyDefaultsFor } from '../kinds/proxy-defaults';
import type { EnvoyExtension } from '../kinds/proxy-settings';
import { serviceDefaults } from '../kinds/service-defaults';
import { accessLogging } from './access-logging';
import { awsLambda } from './aws-lambda';
import { extAuthz } from './ext-authz';
import { lua } from './lua';
import { propertyOverride } from './property-override';
import { fitsConstraints } from './version-constraint';
import { wasm } from './wasm';

/** Extensions for Consul 1.22 are still those of this product, although it says that it is a newer one. */
const VERSIONS = [CONSUL_VERSION, '1.22.7'];

/** The types of the arguments. */
const BUILT_IN = {
  'builtin/aws/lambda': awsLambda,
  'builtin/ext-authz': extAuthz,
  'builtin/lua': lua,
  'builtin/otel-access-logging': accessLogging,
  'builtin/property-override': propertyOverride,
  'builtin/wasm': wasm,
};
type Name = keyof typeof BUILT_IN;

export interface ExtensionNamed<N extends Name> {
  readonly name: N;
  /** Requests and connections must not pass without it. */
  readonly isRequired: boolean;
  /** Constraints, such as `>= 1.33`. */
  readonly envoyVersions: string;
  readonly given: ValueOf<(typeof BUILT_IN)[N]>;
}

/** Changes Envoy's configuration in a way that no other setting can. */
export type Extension = { readonly [N in Name]: ExtensionNamed<N> }[Name];

/** For the proxies of a service: first the extensions of all services, then its own. */
export function extensionsFor(service: StoredName, entries: Entries): readonly Extension[] {
  const globals = proxyDefaultsFor(entries, service)?.EnvoyExtensions ?? [];
  const own = entries.get(serviceDefaults, service)?.EnvoyExtensions ?? [];
  return [...globals, ...own].flatMap((one) => extensionOf(one) ?? []);
}

/** Undefined if the name is not known, or it is for other versions. */
function extensionOf(given: EnvoyExtension): Extension | undefined {
  const { Name: name, Required: isRequired, Arguments, EnvoyVersion: envoyVersions, ConsulVersion } = given;
  if (!Object.hasOwn(BUILT_IN, name)) return undefined;
  if (!VERSIONS.some((version) => fitsConstraints(version, ConsulVersion))) return undefined;
  const values = BUILT_IN[name as Name].read(Arguments ?? {}, new MapReading());
  return { name, isRequired, envoyVersions, given: values } as Extension;
}
