import {
  as,
  bool,
  index,
  int,
  list,
  map,
  omitEmpty,
  omitting,
  optional,
  record,
  safeUint64,
  text,
  time,
  unselected,
} from '../type';

/** Tokens that requests must carry. */
export const jwtRequirement = record('IntentionJWTRequirement', {
  Providers: omitEmpty(
    list(
      record('IntentionJWTProvider', {
        Name: omitEmpty(text),
        VerifyClaims: omitEmpty(
          list(record('IntentionJWTClaimVerification', { Path: omitEmpty(list(text)), Value: omitEmpty(text) })),
        ),
      }),
    ),
  ),
});

const header = record('IntentionHTTPHeaderPermission', {
  Name: text,
  Present: omitEmpty(bool),
  Exact: omitEmpty(text),
  Prefix: omitEmpty(text),
  Suffix: omitEmpty(text),
  Contains: omitEmpty(text),
  Regex: omitEmpty(text),
  Invert: omitEmpty(bool),
  IgnoreCase: omitEmpty(bool),
});

const httpPermission = record('IntentionHTTPPermission', {
  PathExact: omitEmpty(text),
  PathPrefix: omitEmpty(text),
  PathRegex: omitEmpty(text),
  Header: omitEmpty(list(header)),
  Methods: omitEmpty(list(text)),
});

/** Allows or denies requests by path, header and method. */
export const permission = record('IntentionPermission', {
  Action: text,
  HTTP: optional(httpPermission),
  JWT: optional(jwtRequirement),
});

const fields = {
  ID: text,
  Description: text,
  SourceNS: text,
  SourceName: text,
  DestinationNS: text,
  DestinationName: text,
  SourcePartition: text,
  DestinationPartition: text,
  SourcePeer: text,
  SourceSamenessGroup: text,
  SourceType: text,
  Action: text,
  Permissions: unselected(list(permission)),
  JWT: unselected(optional(jwtRequirement)),
  Meta: map(text),
  Precedence: int,
  Hash: unselected(text),
};
const stored = unselected(safeUint64);

/** Whether one service may connect to another, as `/v1/connect/intentions` shows it. */
export const intentionRecord = record('Intention', {
  CreatedAt: optional(time),
  UpdatedAt: optional(time),
  ...omitting(
    fields,
    ...(['ID', 'Description', 'SourcePartition', 'DestinationPartition', 'SourcePeer', 'SourceSamenessGroup'] as const),
    ...(['Action', 'Permissions', 'Meta', 'Hash'] as const),
  ),
  CreateIndex: stored,
  ModifyIndex: stored,
});

/** The same as clients send it. Consul reads the last four, but does not use them. */
export const intentionRequest = record(
  '.Alias',
  {
    ...fields,
    CreateIndex: index,
    ModifyIndex: index,
    CreatedAt: as('', text),
    UpdatedAt: as('', text),
    DefaultAddr: as('', text),
    DefaultPort: as('', int),
  },
  { goName: 'structs.Intention' },
);
