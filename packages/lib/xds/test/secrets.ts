import type { Message, Resources } from '../src';

interface SecretConfig {
  readonly name: string;
}

/**
 * The same configuration with certificates where they are used, as Consul 1.22 sends them: Envoy gets the same, but as secrets. Those in
 * `kept` stay.
 */
export function withSecrets(resources: Resources, kept: readonly string[]): Resources {
  const { secrets } = resources;
  const isMoved = ({ name }: SecretConfig): boolean => !kept.includes(name) && secrets.has(name);
  const contentOf = ({ name }: SecretConfig, member: string): Message => secrets.get(name)![member] as Message;
  const inPlace = (_: string, value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    const {
      tlsCertificateSdsSecretConfigs: certificates,
      validationContextSdsSecretConfig: authority,
      combinedValidationContext: combined,
      ...others
    } = value as Message & {
      readonly tlsCertificateSdsSecretConfigs?: readonly SecretConfig[];
      readonly validationContextSdsSecretConfig?: SecretConfig;
      readonly combinedValidationContext?: Message;
    };
    // The members of a combined context were replaced before.
    const { defaultValidationContext, validationContext } = (combined ?? {}) as Readonly<Record<string, Message>>;
    return {
      ...others,
      ...(certificates &&
        (certificates.every(isMoved)
          ? { tlsCertificates: certificates.map((one) => contentOf(one, 'tlsCertificate')) }
          : { tlsCertificateSdsSecretConfigs: certificates })),
      ...(authority && { validationContext: contentOf(authority, 'validationContext') }),
      ...(combined && { validationContext: { ...validationContext, ...defaultValidationContext } }),
    };
  };
  const changed = (messages: ReadonlyMap<string, Message>): ReadonlyMap<string, Message> =>
    new Map([...messages].map(([name, one]) => [name, JSON.parse(JSON.stringify(one), inPlace) as Message]));
  return {
    ...resources,
    secrets: new Map([...secrets].filter(([name]) => kept.includes(name))),
    clusters: changed(resources.clusters),
    listeners: changed(resources.listeners),
  };
}
