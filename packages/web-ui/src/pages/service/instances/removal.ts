import { conflict, problemOf } from '../../../api/problem';
import { call, type AnswerTo } from '../../../api/request';
import { tenantMembers } from '../../../api/tenancy';
import { changedMeanwhile, eachOnce } from '../../../parts/override-writes';
import { instanceName, type Instance } from '../instance';

/** Returns a function that removes the instances, except those that have been registered differently since. */
export const remover = (instances: readonly Instance[]): (() => Promise<unknown>) => eachOnce(instances, remove);

/** Only a transaction removes an instance under a condition. */
async function remove(instance: Instance): Promise<void> {
  const { ID, Service, ModifyIndex } = instance.Service;
  const seen = { ID, Service, ModifyIndex, ...tenantMembers() };
  const operation = { Service: { Verb: 'delete-cas', Node: instance.Node.Node, Service: seen } };
  try {
    await call('PUT /v1/txn', { lasting: true }, JSON.stringify([operation]));
  } catch (error) {
    const { kind, code, message } = problemOf(error);
    if (kind !== 'conflict') throw error;
    if (code === 'changed') throw changedMeanwhile(instanceName(instance));
    throw conflict((JSON.parse(message) as AnswerTo<'PUT /v1/txn'>).Errors![0]!.What);
  }
}
