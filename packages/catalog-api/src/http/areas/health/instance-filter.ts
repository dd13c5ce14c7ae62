import { selectorsOf, serviceHealthRecord } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import { compileFilter } from '../../../core/queries/filter/filter';
import { healthJson } from './health.json';

/** Compiles a filter as for `/v1/health/service`, such as that of a service's subset. Throws when it is wrong. */
export function instanceFilter(expression: string, hasTenants: boolean): (instance: CheckServiceNode) => boolean {
  const matches = compileFilter(expression, selectorsOf(serviceHealthRecord, hasTenants));
  return (instance) => matches(healthJson(instance, hasTenants));
}
