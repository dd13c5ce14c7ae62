import { bytes, exactText, integer, nanoseconds, optional, structure, text, time, type Form } from './form';

/** Agents take it from configuration entries. It is no part of what the catalog keeps. */
const centralText: Form<undefined> = { ...text, read: () => undefined };

/**
 * Where a Go type of Consul has other members in MessagePack than its record has in JSON. `null`: the member is neither written nor read.
 * A member that is the same in both needs no line here.
 */
export const DIFFERENCES: Readonly<Record<string, Readonly<Record<string, Form<unknown> | null>>>> = {
  // Not in JSON, or of another type there.
  'structs.Node': { Partition: text },
  'structs.ConnectProxyConfig': { MutualTLSMode: centralText },
  'structs.DirEntry': { Key: exactText },
  'structs.Session': { LockDelay: nanoseconds },
  'structs.ACLPolicy': { Hash: bytes },
  'structs.ACLRole': { Hash: bytes },
  'structs.ACLToken': { Hash: bytes, ExpirationTime: optional(time) },
  'structs.Intention': { Hash: bytes, CreatedAt: time, UpdatedAt: time, DefaultAddr: text, DefaultPort: integer },
  'structs.JWKSTLSCertTrustedCA': { InlineBytes: bytes },

  // Only in JSON.
  'structs.HealthCheckDefinition': {
    ...{ IntervalDuration: null, TimeoutDuration: null, DeregisterCriticalServiceAfterDuration: null },
    ...{ ExpectedStatus: null, ExpectedBody: null, StartPeriod: null },
    ...{ SuccessBeforePassing: null, FailuresBeforeWarning: null, FailuresBeforeCritical: null },
  },
  'structs.MeshConfigEntry': { Kind: null },
  'structs.ExportedServicesConfigEntry': { Kind: null },
  'structs.SamenessGroupConfigEntry': { Kind: null },

  // Consul 1.22 does not have them.
  'structs.NodeService': { Protected: null },
  'structs.ServiceConfigEntry': { ProtectionThreshold: null },
  'structs.InstanceLevelRateLimits': { DryRun: null },
  'structs.PassiveHealthCheck': {
    ...{ Consecutive5xx: null, ConsecutiveGatewayFailure: null, EnforcingConsecutiveGatewayFailure: null },
  },
  'structs.MeshDirectionalTLSConfig': { ECDHCurves: null },
  'structs.APIGatewayConfigEntry': { TLS: null, Defaults: null },
  'structs.APIGatewayTLSConfiguration': { SDS: null },
  'structs.HTTPHeaderMatch': { Invert: null },
  'structs.HTTPService': { TLS: null, Limits: null },
  'structs.TCPService': { TLS: null, Limits: null },

  // Their members are those of Consul Enterprise.
  'structs.APIGatewayPolicy': { JWT: optional(structure({})) },
  'structs.HTTPFilters': { JWT: optional(structure({})), ExtAuthz: null, ExtProc: null },
};

const variables = structure({ Name: text });

/** These types have a form of their own, because their members have other names in JSON. */
export const RENAMED: Readonly<Record<string, Form<unknown>>> = {
  'structs.ACLTemplatedPolicyVariables': {
    read: (value) => ({ name: variables.read(value).Name }),
    write: (value, to) => variables.write({ Name: (value as { readonly name?: string } | null)?.name }, to),
  },
};
