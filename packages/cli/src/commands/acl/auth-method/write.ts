import { formatGoDuration } from '@tribune/http-api/duration';
import { CommandError, usageError, withContext } from '../../../errors/command-error';
import { duration, text, texts, toggle, type FlagValues } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { messageFlag } from '../../../flags/message-flag';
import type { JsonObject } from '../../../json/exact-json';
import { bodyOf } from '../../../json/known-members';
import { command } from '../../command';
import { AUTH_METHOD, type AuthMethod, type NamespaceRule } from '../objects';
import { outputFlags, printer } from '../output';
import { configFlags, givenConfig, kubernetesConfig, requireKubernetes } from './method-config';
import { methodText } from './method-text';

const OUTPUT = { type: AUTH_METHOD, text: methodText };
const NAME_FORMAT = 'How tokens of this method are named; ${…} stands for a variable.';

const settingFlags = {
  description: text('What the method is for.'),
  'display-name': text('The name that the web UI shows.'),
  'max-token-ttl': duration('How long tokens of this method are valid. Default: until logout.'),
  'namespace-rule-bind-namespace': texts(
    'The namespace of the tokens whose identity matches the selector at the same position; ${…} stands for a variable. This flag may be specified multiple times, and the first match wins.',
  ),
  'namespace-rule-selector': texts(
    'The expression that an identity must match for a namespace rule. A rule without one matches every identity.',
  ),
  'token-locality': text("Where tokens of this method are valid: 'local', the default, or 'global'."),
  ...configFlags,
  ...outputFlags,
  ...messageFlag,
  ...tenancyFlags,
};

export const methodCreate = command({
  usage: 'acl auth-method create -type TYPE -name NAME [options]',
  about: `  Creates an auth method: a way to get a token with an identity that another
  system has proved. The types are jwt, oidc, kubernetes and aws-iam.

      $ tribune acl auth-method create -type jwt -name ci -config @ci.json
      $ tribune acl auth-method create -type kubernetes -name k8s \\
          -kubernetes-host https://apiserver.example.com:8443 \\
          -kubernetes-ca-cert @ca.crt -kubernetes-service-account-jwt @jwt`,
  api: 'server',
  flags: {
    name: text('The name of the new method. Required.'),
    'token-name-format': text(NAME_FORMAT, '${auth_method_type}-${auth_method_name}'),
    type: text('The type of the new method. Required.'),
    ...settingFlags,
  },
  async run({ flags, terminal, client }) {
    if (flags.type === '') throw usageError("Missing required '-type' flag");
    if (flags.name === '') throw usageError("Missing required '-name' flag");
    const print = printer<AuthMethod>(flags, terminal);
    const messages = { plural: true, context: 'Error parsing JSON configuration file' };
    const config = await givenConfig(flags, terminal.stdin, messages);
    const isKubernetes = flags.type === 'kubernetes';
    if (isKubernetes) requireKubernetes(flags);
    const method = {
      Type: flags.type,
      Name: flags.name,
      DisplayName: flags['display-name'],
      Description: flags.description,
      TokenLocality: flags['token-locality'],
      TokenNameFormat: flags['token-name-format'],
      MaxTokenTTL: ttlText(flags['max-token-ttl']),
      NamespaceRules: namespaceRules(flags),
      Config: isKubernetes ? await kubernetesConfig(flags, terminal.stdin) : (config ?? null),
    };
    const created = await withContext('Failed to create new auth method', () =>
      client().ask('PUT /v1/acl/auth-method', {}, { body: bodyOf(AUTH_METHOD, method) }),
    );
    print.one(created, OUTPUT);
    return 0;
  },
});

/** Returns undefined if the flags name no rule. */
function namespaceRules(flags: FlagValues<typeof settingFlags>): readonly NamespaceRule[] | undefined {
  const { 'namespace-rule-selector': selectors, 'namespace-rule-bind-namespace': namespaces } = flags;
  if (selectors.length > namespaces.length)
    throw new CommandError('Each -namespace-rule-selector needs a -namespace-rule-bind-namespace');
  if (namespaces.length === 0) return undefined;
  return namespaces.map((BindNamespace, at) => ({ Selector: selectors[at] ?? '', BindNamespace }));
}

function ttlText(nanoseconds: number | undefined): string {
  if (nanoseconds === undefined || nanoseconds <= 0) return '';
  return formatGoDuration(nanoseconds);
}

export const methodUpdate = command({
  usage: 'acl auth-method update -name NAME [options]',
  about: `  Changes an auth method. What is not given stays as it is, unless -no-merge is
  set. The configuration counts as one value.

      $ tribune acl auth-method update -name ci -max-token-ttl 1h`,
  api: 'server',
  flags: {
    name: text('The name of the method. Required.'),
    'no-merge': toggle('Replace everything but name and type, also by empty values.'),
    'token-name-format': text(NAME_FORMAT),
    ...settingFlags,
  },
  async run({ flags, terminal, client }) {
    const { name } = flags;
    if (name === '') throw new CommandError('Cannot update an auth method without specifying the -name parameter');
    const print = printer<AuthMethod>(flags, terminal);
    const messages = { plural: false, context: 'Error parsing JSON for auth method config' };
    const config = await givenConfig(flags, terminal.stdin, messages);
    const current = await withContext('Error when retrieving current auth method', () =>
      client().ask('GET /v1/acl/auth-method/{name}', { name }, { accepts: [404] }),
    );
    if (!current) throw new CommandError(`Auth method not found with name "${name}"`);
    const isKubernetes = current.Type === 'kubernetes';
    if (isKubernetes && flags['no-merge']) requireKubernetes(flags);
    const before: Partial<AuthMethod> = flags['no-merge'] ? {} : current;
    const method = {
      ...before,
      Name: current.Name,
      Type: current.Type,
      DisplayName: flags['display-name'] || before.DisplayName,
      Description: flags.description || before.Description,
      TokenLocality: flags['token-locality'] || before.TokenLocality,
      TokenNameFormat: flags['token-name-format'] || before.TokenNameFormat,
      MaxTokenTTL: ttlText(flags['max-token-ttl']) || before.MaxTokenTTL,
      NamespaceRules: namespaceRules(flags) ?? before.NamespaceRules,
      Config: {
        ...(config ?? (before.Config as JsonObject | null | undefined)),
        ...(isKubernetes && (await kubernetesConfig(flags, terminal.stdin))),
      },
    };
    const updated = await withContext(`Error updating auth method "${name}"`, () =>
      client().ask('PUT /v1/acl/auth-method/{name}', { name }, { body: bodyOf(AUTH_METHOD, method) }),
    );
    print.one(updated, OUTPUT);
    return 0;
  },
});
