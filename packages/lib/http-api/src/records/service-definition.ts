import { schema } from '../description/json-schema';
import {
  anything,
  as,
  bool,
  first,
  list,
  nullable,
  record,
  text,
  titled,
  type RecordOptions,
  type Type,
} from '../type';
import { serviceCheckRecord } from './check-definition';
import { instanceFields } from './instance';
import { tenantFields } from '../tenancy/fields';

const { Service: name, Connect: _connect, ...fields } = instanceFields;

const TITLE = 'ServiceDefinition';
const GO_NAME = 'structs.ServiceDefinition';

/** `Connect.SidecarService`: a definition inside of a definition. */
const sidecarOf = (definition: () => Type<unknown>): Type<unknown> => ({
  goName: GO_NAME,
  zero: null,
  schema: () => schema.nullable(schema.reference(TITLE)),
  printedSchema: () => schema.any,
  selector: () => undefined,
  read: (given, reading) => (given === null ? null : definition().read(given, reading)),
  print: (value) => value,
});

const membersWith = <Check>(check: Type<Check>, definition: () => Type<unknown>) =>
  first(
    {
      ...fields,
      Name: name,
      Check: as('check', nullable(check)),
      Checks: as('checks', list(check, 'structs.CheckTypes')),
      Token: as('token', text),
      AI: as('ai', anything),
      Connect: as(
        'connect',
        nullable(
          record(
            'ServiceConnect',
            { Native: as('native', bool), SidecarService: as('sidecar', sidecarOf(definition)) },
            { isCustom: true, isLenient: true, aliases: { sidecar_service: 'SidecarService' } },
          ),
        ),
      ),
    },
    ...(['Kind', 'ID', 'Name', 'Tags', 'Address', 'TaggedAddresses', 'Meta', 'Port', 'Ports', 'SocketPath'] as const),
    ...(['Check', 'Checks', 'Weights', 'Token', 'EnableTagOverride', 'Locality', 'Proxy', 'AI'] as const),
  );

const OPTIONS: RecordOptions = { goName: GO_NAME, isCustom: true };
const inHttp = (): Type<unknown> => serviceDefinitionRecord.http;
const inFile = (): Type<unknown> => serviceDefinitionRecord.file;

/** An instance as it is registered with its agent: `/v1/agent/service/register`, and `service` in a file. */
export const serviceDefinitionRecord = {
  http: titled(
    TITLE,
    record(
      '',
      { ...membersWith(serviceCheckRecord.http, inHttp), ...tenantFields('id') },
      {
        ...OPTIONS,
        aliases: { tagged_addresses: 'TaggedAddresses', enable_tag_override: 'EnableTagOverride' },
      },
    ),
  ),
  /** Files are read before the agent knows whether tenants are enabled. */
  file: record(
    '',
    {
      ...membersWith(serviceCheckRecord.file, inFile),
      Namespace: as('namespace', text),
      Partition: as('partition', text),
    },
    OPTIONS,
  ),
};
