import { OptionsError, type OptionSpec } from '@tribune/formats/options';

/** Flags about access control of the xDS process, as in Consul's `acl` stanza. */
export const accessSpecs = {
  'acl-default-policy': { help: 'allow or deny, where no rule applies; empty: no access control', default: '' },
  'acl-enable-key-list-policy': { help: 'true: listing keys needs the permission "list"', default: 'false' },
  'acl-enable-service-envoy-overrides': {
    help: 'true: "service:write" is enough to put code and configuration into Envoy',
    default: 'false',
  },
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
  const { 'acl-default-policy': policy, 'acl-enable-key-list-policy': lists, 'service-token': serviceSecret } = flags;
  const overrides = flags['acl-enable-service-envoy-overrides'];
  if (policy === '') return undefined;
  const problems = [
    ...(policy === 'allow' || policy === 'deny' ? [] : [`--acl-default-policy is "${policy}", must be allow or deny`]),
    ...(lists === 'true' || lists === 'false' ? [] : ['--acl-enable-key-list-policy must be true or false']),
    ...(overrides === 'true' || overrides === 'false'
      ? []
      : ['--acl-enable-service-envoy-overrides must be true or false']),
    ...(serviceSecret === '' ? ['TRIBUNE_SERVICE_TOKEN or TRIBUNE_SERVICE_TOKEN_FILE is required'] : []),
  ];
  if (problems.length > 0) throw new OptionsError({ code: 'OPTIONS_INVALID', problems }, problems.join('\n'));
  return {
    defaultPolicy: policy as 'allow' | 'deny',
    enableKeyListPolicy: lists === 'true',
    servicesConfigureEnvoy: overrides === 'true',
    serviceSecret,
  };
}
