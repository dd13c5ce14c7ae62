import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../errors/command-error';
import { text, texts } from '../../flags/flag';
import { policyId, roleId } from './find-id';
import type { Link, NodeIdentity, ServiceIdentity } from './objects';

const MANY = 'Can be given several times.';
const SERVICE_FORMAT = 'SERVICE, or SERVICE:DATACENTER1,DATACENTER2.';

/** Flags for what a new token or role gets its permissions from. */
export const grantFlags = {
  'node-identity': texts(`Permissions of a node: NODE:DATACENTER. ${MANY}`),
  'policy-id': texts(`The id of a policy, or its first characters. ${MANY}`),
  'policy-name': texts(`The name of a policy. ${MANY}`),
  'service-identity': texts(`Permissions of a service: ${SERVICE_FORMAT} ${MANY}`),
};

export const roleFlags = {
  'role-id': texts(`The id of a role, or its first characters. ${MANY}`),
  'role-name': texts(`The name of a role. ${MANY}`),
};

export const variablesFlag = {
  var: texts(`A variable of the templated policy: NAME:VALUE. ${MANY}`),
};

export const templateFlags = {
  'templated-policy': text('The name of a templated policy. Its variables are given with -var.'),
  'templated-policy-file': text('The path of a file with templated policies and their variables.'),
  ...variablesFlag,
};

/** The same as additions to what a token has. */
export const addedGrantFlags = {
  'append-node-identity': texts(`Adds the permissions of a node: NODE:DATACENTER. ${MANY}`),
  'append-policy-id': texts(`Adds a policy by its id, or the first characters of it. ${MANY}`),
  'append-policy-name': texts(`Adds a policy by its name. ${MANY}`),
  'append-role-id': texts(`Adds a role by its id, or the first characters of it. ${MANY}`),
  'append-role-name': texts(`Adds a role by its name. ${MANY}`),
  'append-service-identity': texts(`Adds the permissions of a service: ${SERVICE_FORMAT} ${MANY}`),
};

export const changedTemplateFlags = {
  'append-templated-policy': text('Adds a templated policy. Its variables are given with -var.'),
  'append-templated-policy-file': text('Adds the templated policies in a file.'),
  'replace-templated-policy': text('Replaces all templated policies by this one. Its variables are given with -var.'),
  'replace-templated-policy-file': text('Replaces all templated policies by those in a file.'),
  ...variablesFlag,
};

export interface Given {
  readonly names: readonly string[];
  readonly ids: readonly string[];
}

/** Links by name are completed by the servers, those by id here: users may give the first characters. */
export const policyLinks = (client: HttpClient, { names, ids }: Given): Promise<readonly Link[]> =>
  links(names, ids, (id) => withContext(`Error resolving policy ID ${id}`, () => policyId(client, id)));

export const roleLinks = (client: HttpClient, { names, ids }: Given): Promise<readonly Link[]> =>
  links(names, ids, (id) => withContext(`Error resolving role ID ${id}`, () => roleId(client, id)));

async function links(
  names: readonly string[],
  ids: readonly string[],
  complete: (id: string) => Promise<string>,
): Promise<readonly Link[]> {
  const found: Link[] = names.map((Name) => ({ Name }));
  for (const id of ids) found.push({ ID: await complete(id) });
  return found;
}

export const serviceIdentities = (given: readonly string[]): readonly ServiceIdentity[] =>
  given.map((one) => {
    const [ServiceName = '', datacenters, ...rest] = one.split(':');
    if (rest.length > 0) throw new CommandError(`Malformed -service-identity argument: ${JSON.stringify(one)}`);
    return datacenters === undefined ? { ServiceName } : { ServiceName, Datacenters: datacenters.split(',') };
  });

export const nodeIdentities = (given: readonly string[]): readonly NodeIdentity[] =>
  given.map((one) => {
    const [NodeName = '', Datacenter, ...rest] = one.split(':');
    if (Datacenter === undefined || rest.length > 0)
      throw new CommandError(`Malformed -node-identity argument: ${JSON.stringify(one)}`);
    return { NodeName, Datacenter };
  });
