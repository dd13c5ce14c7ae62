import { switchSpec, type OptionSpec } from '@tribune/formats/options';

/** Flags about access control of the xDS process, as in Consul's `acl` stanza. */
export const accessSpecs = {
  'acl-default-policy': {
    help: 'allow or deny, where no rule applies; empty: no access control',
    default: '',
    choices: ['', 'allow', 'deny'],
  },
  'acl-enable-key-list-policy': switchSpec('true: listing keys needs the permission "list"'),
  'acl-enable-service-envoy-overrides': switchSpec(
    'true: "service:write" is enough to put code and configuration into Envoy',
  ),
  'service-token': {
    help: 'a secret that all services of an agent have; with it they have all permissions',
    default: '',
    isSecret: true,
  },
} satisfies Record<string, OptionSpec>;

export interface AccessOptions {
  readonly defaultPolicy: 'allow' | 'deny';
  readonly enableKeyListPolicy: boolean;
  readonly servicesConfigureEnvoy: boolean;
  readonly serviceSecret: string;
}

/** Undefined: no access control. */
export function accessOptions(flags: Record<keyof typeof accessSpecs, string>): AccessOptions | undefined {
  const { 'acl-default-policy': policy, 'service-token': serviceSecret } = flags;
  if (policy === '') return undefined;
  if (serviceSecret === '') throw new Error('TRIBUNE_SERVICE_TOKEN or TRIBUNE_SERVICE_TOKEN_FILE is required');
  return {
    defaultPolicy: policy as 'allow' | 'deny',
    enableKeyListPolicy: flags['acl-enable-key-list-policy'] === 'true',
    servicesConfigureEnvoy: flags['acl-enable-service-envoy-overrides'] === 'true',
    serviceSecret,
  };
}
