import { switchSpec, type OptionSpec } from '@tribune/formats/options';
import { LOG_LEVELS } from '@tribune/platform';
import { accessSpecs } from './access-options';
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
    choices: ['', 'allow', 'deny'],
  },
  'grpc-address': { help: "host:port or unix:/path of Envoy's discovery service", default: '127.0.0.1:8331' },
  'tunnel-path': { help: 'Unix socket for the streams that the agent passes on; empty: none', default: '' },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8332' },
  'log-level': { help: 'the lowest level that is logged', default: 'info', choices: LOG_LEVELS },
  'log-json': switchSpec('true: log in JSON instead of text'),
  ...tlsSpecs,
  ...accessSpecs,
} satisfies Record<string, OptionSpec>;

export type Flags = Record<keyof typeof commandLineSpecs, string>;
