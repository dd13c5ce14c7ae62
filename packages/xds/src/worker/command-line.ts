import type { OptionSpec } from '@tribune/formats/options';
import { defaultIntentionOf, isAllowedByDefault } from '@tribune/model';
import { LOG_LEVELS, logJsonSpec, type LogLevel } from '@tribune/platform';
import { accessSpecs } from './access-options';
import { FlagReader, listOf } from './flag-reader';
import { tlsSpecs } from './service-security';

/** Flags of the process; each can also be set as `TRIBUNE_…` in the environment. */
export const commandLineSpecs = {
  datacenter: { help: 'datacenter name', default: 'dc1' },
  'primary-datacenter': { help: 'the datacenter that has global tokens; empty: this one', default: '' },
  domain: { help: 'what the names of DNS end with', default: 'consul' },
  'alt-domain': { help: 'another such name', default: '' },
  recursors: { help: 'host:port,host:port of the DNS servers for all other names', default: '' },
  'state-address': { help: 'host:port,host:port of the servers', format: 'addresses' },
  'default-intention-policy': {
    help: 'allow or deny, where no intention says anything; empty: as access control',
    default: '',
  },
  'grpc-address': { help: "host:port or unix:/path of Envoy's discovery service", default: '127.0.0.1:8331' },
  'tunnel-path': { help: 'Unix socket for the streams that the agent passes on; empty: none', default: '' },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8332' },
  'log-level': { help: LOG_LEVELS.join(', '), default: 'info' },
  'log-json': logJsonSpec,
  ...tlsSpecs,
  ...accessSpecs,
} satisfies Record<string, OptionSpec>;

export type Flags = Record<keyof typeof commandLineSpecs, string>;

export interface CommandLine {
  readonly servers: readonly string[];
  readonly admin: { readonly host: string; readonly port: number };
  readonly isSecondary: boolean;
  /** Whether services may connect where no intention says anything. */
  readonly isAllowedByDefault: boolean;
  readonly logLevel: LogLevel;
}

/** Throws with all problems at once. */
export function readCommandLine(flags: Flags): CommandLine {
  const read = new FlagReader(flags);
  const defaultIntentionPolicy = read.oneOf('default-intention-policy', ['', 'allow', 'deny']) || undefined;
  const accessControl = { defaultPolicy: flags['acl-default-policy'] === 'deny' ? 'deny' : 'allow' } as const;
  const line = {
    servers: listOf(flags['state-address']),
    admin: read.address('admin-address'),
    isSecondary: !['', flags.datacenter].includes(flags['primary-datacenter']),
    isAllowedByDefault: isAllowedByDefault(defaultIntentionOf({ defaultIntentionPolicy, accessControl })),
    logLevel: read.oneOf('log-level', LOG_LEVELS),
  };
  read.finish();
  return line;
}
