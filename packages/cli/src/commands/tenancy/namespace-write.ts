import { tenantParameters } from '@tribune/agent-client/tenancy';
import { namespaceRecord } from '@tribune/http-api';
import { optionalText, pairs, text, texts, toggle, type FlagValues } from '../../flags/flag';
import { partitionFlag } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import type { Link } from '../acl/objects';
import { command } from '../command';
import { readDefinition } from './definition-file';
import { readNamespace } from './namespace-read';
import { quotaFlags, quotaFrom } from './quota';
import { onlyArgument, requireName, withTenancy } from './requests';
import { namespaceLines, shownFlags, tenantPrinter, writtenFlags, type Namespace } from './tenant-text';

const REPEATED = 'This flag may be specified multiple times.';
const FOR_ALL_TOKENS = `of the namespace "default" that applies to all tokens of the namespace. ${REPEATED}`;

const settingFlags = {
  'default-policy-id': texts(`The ID of a policy ${FOR_ALL_TOKENS}`),
  'default-policy-name': texts(`The name of a policy ${FOR_ALL_TOKENS}`),
  'default-role-id': texts(`The ID of a role ${FOR_ALL_TOKENS}`),
  'default-role-name': texts(`The name of a role ${FOR_ALL_TOKENS}`),
  description: optionalText('What the namespace is for.'),
  meta: pairs(`Metadata of the namespace, formatted as key=value. ${REPEATED}`),
  name: text('The name of the namespace: letters, digits and inner hyphens. Required.'),
  ...quotaFlags,
  ...writtenFlags,
  ...messageFlag,
  ...partitionFlag,
};

type Flags = FlagValues<typeof settingFlags> & { readonly 'merge-acls'?: boolean; readonly 'merge-meta'?: boolean };

export const namespaceCreate = command({
  usage: 'namespace create -name NAME [options]',
  about: `  Creates a namespace, or replaces the settings of one with this name.

      $ tribune namespace create -name shop -description "The web shop" \\
          -quota-keys 10000 -quota-bytes 64MB`,
  api: 'server',
  flags: settingFlags,
  async run({ flags, args, terminal, client }) {
    requireName(flags, args);
    const print = tenantPrinter(flags, terminal, namespaceLines);
    const create = () => client().ask('PUT /v1/namespace', {}, { body: bodyOf(flags, {}) });
    print(await withTenancy(client(), `Error creating namespace ${JSON.stringify(flags.name)}`, create));
    return 0;
  },
});

export const namespaceUpdate = command({
  usage: 'namespace update -name NAME [options]',
  about: `  Changes a namespace. What no flag names stays as it is. Default policies and
  roles, and metadata, replace those that the namespace has, unless -merge-acls
  or -merge-meta is set. Changing a quota needs operator:write.

      $ tribune namespace update -name shop -quota-instances 200`,
  api: 'server',
  flags: {
    'merge-acls': toggle('Add the policies and roles to the defaults that the namespace has.'),
    'merge-meta': toggle('Add the metadata to that which the namespace has.'),
    ...settingFlags,
  },
  async run({ flags, args, terminal, client }) {
    const name = requireName(flags, args);
    const print = tenantPrinter(flags, terminal, namespaceLines);
    const body = bodyOf(flags, await readNamespace(client(), name));
    const update = () => client().ask('PUT /v1/namespace/{name}', { name }, { body });
    print(await withTenancy(client(), `Error updating namespace ${JSON.stringify(name)}`, update));
    return 0;
  },
});

function bodyOf(flags: Flags, before: Partial<Namespace>): string {
  const keepsMeta = flags['merge-meta'] || flags.meta.size === 0;
  const [ACLs, Quota] = [defaultsFrom(flags, before.ACLs), quotaFrom(flags, before.Quota)];
  return JSON.stringify({
    Name: flags.name,
    Description: flags.description ?? before.Description ?? '',
    Meta: { ...(keepsMeta && before.Meta), ...Object.fromEntries(flags.meta) },
    ...(ACLs && { ACLs }),
    ...(Quota && { Quota }),
  });
}

interface Defaults {
  readonly PolicyDefaults?: readonly Link[] | null;
  readonly RoleDefaults?: readonly Link[] | null;
}

function defaultsFrom(flags: Flags, before: Defaults | null | undefined): Defaults | null | undefined {
  const given = (kind: 'policy' | 'role'): Link[] => [
    ...flags[`default-${kind}-id`].map((ID) => ({ ID })),
    ...flags[`default-${kind}-name`].map((Name) => ({ Name })),
  ];
  const [policies, roles] = [given('policy'), given('role')];
  if (policies.length + roles.length === 0) return before;
  const kept = flags['merge-acls'] ? before : undefined;
  return {
    PolicyDefaults: merged(kept?.PolicyDefaults ?? [], policies),
    RoleDefaults: merged(kept?.RoleDefaults ?? [], roles),
  };
}

const merged = (kept: readonly Link[], added: readonly Link[]): readonly Link[] => [
  ...kept,
  ...added.filter(({ ID, Name }) => !kept.some((one) => (ID ? one.ID === ID : one.Name === Name))),
];

export const namespaceWrite = command({
  usage: 'namespace write [options] FILE',
  about: `  Creates a namespace from a file in HCL or JSON, or replaces its settings. The
  file "-" is standard input. A file without a quota keeps the current one.

      name        = "shop"
      description = "The web shop"
      acls { policy_defaults = [{ name = "discovery" }] }
      quota { keys = 10000 }`,
  api: 'server',
  flags: { ...shownFlags, ...messageFlag, ...partitionFlag },
  async run({ flags, args, terminal, client }) {
    const print = tenantPrinter(flags, terminal, namespaceLines);
    const definition = await readDefinition(namespaceRecord, onlyArgument(args, "a file, or '-'"), terminal.stdin);
    const write = () =>
      client().ask('PUT /v1/namespace', tenantParameters(definition), { body: printJson(definition) });
    print(await withTenancy(client(), `Error writing namespace ${JSON.stringify(definition.Name)}`, write));
    return 0;
  },
});
