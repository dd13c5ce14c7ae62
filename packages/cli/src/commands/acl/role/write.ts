import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, usageError, withContext } from '../../../errors/command-error';
import { text, toggle } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { messageFlag } from '../../../flags/message-flag';
import { bodyOf } from '../../../json/known-members';
import { command } from '../../command';
import { changedTemplates, refuseMixedTemplates } from '../changed-templates';
import { roleFrom } from '../find-id';
import {
  changedTemplateFlags,
  grantFlags,
  nodeIdentities,
  policyLinks,
  serviceIdentities,
  templateFlags,
} from '../grant-flags';
import { withLinks, withNodes, withServices } from '../merge-grants';
import { ROLE, type Role } from '../objects';
import { outputFlags, printer } from '../output';
import { refuseBoth, templatedPolicies } from '../templated-policies';
import { roleText } from './role-text';

const OUTPUT = { type: ROLE, text: roleText };

const SOURCES = [
  'policy-name',
  'policy-id',
  'service-identity',
  'node-identity',
  'templated-policy',
  'templated-policy-file',
] as const;

export const roleCreate = command({
  usage: 'acl role create -name NAME [options]',
  about: `  Creates a role: permissions that several tokens share.

      $ tribune acl role create -name ops -policy-name app -service-identity web
      $ tribune acl role create -name dns -templated-policy builtin/dns`,
  api: 'server',
  flags: {
    description: text('What the role is for.'),
    name: text('The name of the new role. Required.'),
    ...grantFlags,
    ...templateFlags,
    ...outputFlags,
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    if (flags.name === '') throw usageError("Missing required '-name' flag");
    if (SOURCES.every((flag) => flags[flag].length === 0))
      throw new CommandError(
        'Cannot create a role without specifying -policy-name, -policy-id, -service-identity, -node-identity, -templated-policy-file or -templated-policy at least once',
      );
    const template = { name: flags['templated-policy'], file: flags['templated-policy-file'], variables: flags.var };
    refuseBoth(template, 'role');
    const print = printer<Role>(flags, terminal);
    const role = {
      Name: flags.name,
      Description: flags.description,
      ServiceIdentities: serviceIdentities(flags['service-identity']),
      NodeIdentities: nodeIdentities(flags['node-identity']),
      TemplatedPolicies: await templatedPolicies(template),
      Policies: await policyLinks(client(), { names: flags['policy-name'], ids: flags['policy-id'] }),
    };
    const created = await withContext('Failed to create new role', () =>
      client().ask('PUT /v1/acl/role', {}, { body: bodyOf(ROLE, role) }),
    );
    print.one(created, OUTPUT);
    return 0;
  },
});

export const roleUpdate = command({
  usage: 'acl role update -id ID [options]',
  about: `  Changes a role. Policies and identities are added to those it has, unless
  -no-merge is set.

      $ tribune acl role update -id abcd -name better-name
      $ tribune acl role update -id abcd -policy-name app`,
  api: 'server',
  flags: {
    description: text('What the role is for.'),
    id: text('The id of the role, or its first characters. Required.'),
    name: text('The new name of the role.'),
    'no-merge': toggle('Replace everything but the id, also by empty values.'),
    ...grantFlags,
    ...changedTemplateFlags,
    ...outputFlags,
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    if (flags.id === '') throw new CommandError('Cannot update a role without specifying the -id parameter');
    refuseMixedTemplates(flags, 'append-templated-policy');
    const print = printer<Role>(flags, terminal);
    const services = serviceIdentities(flags['service-identity']);
    const nodes = nodeIdentities(flags['node-identity']);
    const ID = await roleFrom(client(), { id: flags.id, name: '' });
    const current = await read(client(), ID);
    const before: Partial<Role> = flags['no-merge'] ? {} : current;
    const policies = await policyLinks(client(), { names: flags['policy-name'], ids: flags['policy-id'] });
    const role = {
      ...before,
      ID,
      Name: flags.name || before.Name,
      Description: flags.description || before.Description,
      Policies: withLinks(before.Policies, policies),
      ServiceIdentities: withServices(before.ServiceIdentities, services),
      NodeIdentities: withNodes(before.NodeIdentities, nodes),
      TemplatedPolicies: await changedTemplates(before, flags),
    };
    const updated = await withContext(`Error updating role "${ID}"`, () =>
      client().ask('PUT /v1/acl/role/{id}', { id: ID }, { body: bodyOf(ROLE, role) }),
    );
    print.one(updated, OUTPUT);
    return 0;
  },
});

async function read(client: HttpClient, id: string): Promise<Role> {
  const role = await withContext('Error when retrieving current role', () =>
    client.ask('GET /v1/acl/role/{id}', { id }, { accepts: [404] }),
  );
  if (!role) throw new CommandError(`Role not found with ID "${id}"`);
  return role;
}
