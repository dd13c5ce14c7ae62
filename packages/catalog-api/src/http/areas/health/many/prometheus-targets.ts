import { aggregatedStatus, isMaintenance, type CheckServiceNode } from '@tribune/model';
import { joinHostPort } from '@tribune/platform';
import { shownName, tenantOf } from '@tribune/tenancy';
import { RowMemo } from '../../../answers/row-memo';

/** As Prometheus computes it for Consul, where maintenance is a status of its own. */
export const statusOf = ({ checks }: CheckServiceNode): ReturnType<typeof aggregatedStatus> | 'maintenance' =>
  checks.some(isMaintenance) ? 'maintenance' : aggregatedStatus(checks);

/** The labels are those of Prometheus' `consul_sd_configs`, so that rules for relabelling keep working. */
function targetJson(row: CheckServiceNode, hasTenants: boolean): object {
  const { node, service } = row;
  const { partition = '', namespace = '' } = hasTenants ? tenantOf(service.service) : {};
  const labels = [
    ...Object.entries({
      ...{ address: node.address, dc: node.datacenter, health: statusOf(row), namespace, partition },
      node: shownName(node.node, hasTenants),
      service: shownName(service.service, hasTenants),
      service_address: service.address,
      service_id: shownName(service.id, hasTenants),
      service_port: String(service.port),
      tags: `,${(service.tags ?? []).join(',')},`,
    }),
    ...prefixed('metadata_', node.meta),
    ...prefixed('service_metadata_', service.meta),
    ...prefixed('tagged_address_', node.taggedAddresses),
  ];
  return {
    targets: [joinHostPort(service.address || node.address, service.port)],
    labels: Object.fromEntries(labels.map(([name, value]) => [`__meta_consul_${name}`, value])),
  };
}

/** One invalid name of a label would make Prometheus refuse the whole list. */
const prefixed = (prefix: string, pairs: Readonly<Record<string, string>> | null): (readonly [string, string])[] =>
  Object.entries(pairs ?? {}).map(([name, value]) => [prefix + name.replace(/\W/gu, '_'), value]);

export const targetRows = new RowMemo<CheckServiceNode>(targetJson, ({ service, node, checks }) => [
  service,
  node,
  ...checks,
]);
