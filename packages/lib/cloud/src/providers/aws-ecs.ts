import { allPages } from '../api';
import type { Arguments } from '../discovery/query';
import { jsonOf } from '../remote';
import type { AwsApi } from './aws-ec2';

interface Task {
  readonly tags?: readonly { readonly key: string; readonly value: string }[];
  readonly attachments?: readonly { readonly details?: readonly { readonly name: string; readonly value: string }[] }[];
}

/** `DescribeTasks` takes no more than this. */
const TASKS_AT_ONCE = 100;

export async function taskAddresses(ask: AwsApi, given: Arguments): Promise<readonly string[]> {
  const { ecs_cluster, ecs_family, tag_key, tag_value } = given;
  const tasks: Task[] = [];
  for (const cluster of ecs_cluster ? [ecs_cluster] : await list(ask, 'ListClusters', 'clusterArns', {})) {
    const wanted = { cluster, desiredStatus: 'RUNNING', family: ecs_family || undefined };
    const arns = await list(ask, 'ListTasks', 'taskArns', wanted);
    for (let at = 0; at < arns.length; at += TASKS_AT_ONCE) {
      const some = { cluster, tasks: arns.slice(at, at + TASKS_AT_ONCE), include: ['TAGS'] };
      tasks.push(...((await call<{ tasks?: Task[] }>(ask, 'DescribeTasks', some)).tasks ?? []));
    }
  }
  return tasks
    .filter(({ tags }) => tags?.some(({ key, value }) => key === tag_key && value === tag_value))
    .flatMap(({ attachments = [] }) => attachments.flatMap(({ details = [] }) => details))
    .flatMap(({ name, value }) => (name === 'privateIPv4Address' ? [value] : []));
}

const list = (ask: AwsApi, action: string, member: string, request: object): Promise<readonly string[]> =>
  allPages(async (token) => {
    const page = await call<Record<string, unknown>>(ask, action, { ...request, nextToken: token || undefined });
    return { rows: page[member] as string[] | undefined, next: page['nextToken'] as string | undefined };
  });

async function call<T>(ask: AwsApi, action: string, request: object): Promise<T> {
  const headers = {
    'content-type': 'application/x-amz-json-1.1',
    'x-amz-target': `AmazonEC2ContainerServiceV20141113.${action}`,
  };
  return jsonOf<T>(await ask(headers, JSON.stringify(request)), `the response to ${action}`);
}
