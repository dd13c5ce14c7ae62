import { serviceHealthRecord } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import { RowMemo } from '../../answers/row-memo';

export const healthJson = (row: CheckServiceNode, hasTenants: boolean): object =>
  serviceHealthRecord.print(row, hasTenants);

export const healthRows = new RowMemo<CheckServiceNode>(healthJson, ({ service, node, checks }) => [
  service,
  node,
  ...checks,
]);
