import { as, filled, int, list, record } from '../type';
import { localText, tenantFields } from '../tenancy/fields';
import { serviceHealthRecord } from './health';

const summary = {
  Name: as('name', localText),
  ...tenantFields('name'),
  Passing: as('passing', int),
  Warning: as('warning', int),
  Critical: as('critical', int),
};

/** A service with the number of its instances in each status. */
export const serviceSummaryRecord = record('ServiceSummary', summary);

/** The same with the instances themselves. */
export const serviceInstancesRecord = record('ServiceInstances', {
  ...summary,
  Instances: as('instances', filled(list(serviceHealthRecord), [])),
});
