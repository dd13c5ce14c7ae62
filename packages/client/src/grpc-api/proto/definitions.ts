// Made by bin/proto-types.mjs from the files in proto/.

export const DEFINITIONS: object = {
  nested: {
    tribune: {
      nested: {
        catalog: {
          nested: {
            v1: {
              options: { go_package: 'tribune/catalog/v1;catalogv1' },
              nested: {
                Catalog: {
                  methods: {
                    Register: { requestType: 'RegisterRequest', responseType: 'RegisterResponse' },
                    Deregister: { requestType: 'DeregisterRequest', responseType: 'DeregisterResponse' },
                    ListServices: { requestType: 'ListServicesRequest', responseType: 'ListServicesResponse' },
                    ListNodes: { requestType: 'ListNodesRequest', responseType: 'ListNodesResponse' },
                    Instances: { requestType: 'InstancesRequest', responseType: 'InstancesResponse' },
                    ExecuteQuery: { requestType: 'ExecuteQueryRequest', responseType: 'ExecuteQueryResponse' },
                    VirtualAddress: { requestType: 'VirtualAddressRequest', responseType: 'VirtualAddressResponse' },
                    ListDatacenters: { requestType: 'ListDatacentersRequest', responseType: 'ListDatacentersResponse' },
                    Watch: { requestType: 'WatchRequest', responseType: 'WatchEvent', responseStream: true },
                    WatchServices: {
                      requestType: 'WatchServicesRequest',
                      responseType: 'WatchServicesEvent',
                      responseStream: true,
                    },
                    WatchNodes: {
                      requestType: 'WatchNodesRequest',
                      responseType: 'WatchNodesEvent',
                      responseStream: true,
                    },
                  },
                },
                Consistency: { values: { LINEARIZABLE: 0, STALE: 1 } },
                Node: {
                  fields: {
                    id: { type: 'string', id: 1 },
                    node: { type: 'string', id: 2 },
                    address: { type: 'string', id: 3 },
                    datacenter: { type: 'string', id: 4 },
                    taggedAddresses: { keyType: 'string', type: 'string', id: 5, protoName: 'tagged_addresses' },
                    meta: { keyType: 'string', type: 'string', id: 6 },
                    createIndex: { type: 'uint64', id: 7, protoName: 'create_index' },
                    modifyIndex: { type: 'uint64', id: 8, protoName: 'modify_index' },
                    locality: { type: 'Locality', id: 9 },
                    partition: { type: 'string', id: 10 },
                  },
                },
                Locality: { fields: { region: { type: 'string', id: 1 }, zone: { type: 'string', id: 2 } } },
                ServiceAddress: { fields: { address: { type: 'string', id: 1 }, port: { type: 'uint32', id: 2 } } },
                ServicePort: {
                  fields: {
                    name: { type: 'string', id: 1 },
                    port: { type: 'uint32', id: 2 },
                    default: { type: 'bool', id: 3 },
                  },
                },
                Weights: { fields: { passing: { type: 'uint32', id: 1 }, warning: { type: 'uint32', id: 2 } } },
                Service: {
                  fields: {
                    id: { type: 'string', id: 1 },
                    service: { type: 'string', id: 2 },
                    kind: { type: 'string', id: 3 },
                    tags: { rule: 'repeated', type: 'string', id: 4 },
                    address: { type: 'string', id: 5 },
                    port: { type: 'uint32', id: 6 },
                    taggedAddresses: {
                      keyType: 'string',
                      type: 'ServiceAddress',
                      id: 7,
                      protoName: 'tagged_addresses',
                    },
                    meta: { keyType: 'string', type: 'string', id: 8 },
                    weights: { type: 'Weights', id: 9 },
                    enableTagOverride: { type: 'bool', id: 10, protoName: 'enable_tag_override' },
                    proxyJson: { type: 'string', id: 11, protoName: 'proxy_json' },
                    connectNative: { type: 'bool', id: 12, protoName: 'connect_native' },
                    createIndex: { type: 'uint64', id: 13, protoName: 'create_index' },
                    modifyIndex: { type: 'uint64', id: 14, protoName: 'modify_index' },
                    ports: { rule: 'repeated', type: 'ServicePort', id: 15 },
                    socketPath: { type: 'string', id: 16, protoName: 'socket_path' },
                    locality: { type: 'Locality', id: 17 },
                    protected: { type: 'bool', id: 18 },
                    namespace: { type: 'string', id: 19 },
                    partition: { type: 'string', id: 20 },
                  },
                },
                Check: {
                  fields: {
                    node: { type: 'string', id: 1 },
                    checkId: { type: 'string', id: 2, protoName: 'check_id' },
                    name: { type: 'string', id: 3 },
                    status: { type: 'string', id: 4 },
                    notes: { type: 'string', id: 5 },
                    output: { type: 'string', id: 6 },
                    serviceId: { type: 'string', id: 7, protoName: 'service_id' },
                    serviceName: { type: 'string', id: 8, protoName: 'service_name' },
                    serviceTags: { rule: 'repeated', type: 'string', id: 9, protoName: 'service_tags' },
                    type: { type: 'string', id: 10 },
                    createIndex: { type: 'uint64', id: 11, protoName: 'create_index' },
                    modifyIndex: { type: 'uint64', id: 12, protoName: 'modify_index' },
                    definitionJson: { type: 'string', id: 13, protoName: 'definition_json' },
                    interval: { type: 'string', id: 14 },
                    timeout: { type: 'string', id: 15 },
                    exposedPort: { type: 'uint32', id: 16, protoName: 'exposed_port' },
                  },
                },
                Instance: {
                  fields: {
                    node: { type: 'Node', id: 1 },
                    service: { type: 'Service', id: 2 },
                    checks: { rule: 'repeated', type: 'Check', id: 3 },
                    status: { type: 'string', id: 4 },
                  },
                },
                RegisterRequest: {
                  fields: {
                    node: { type: 'Node', id: 1 },
                    skipNodeUpdate: { type: 'bool', id: 2, protoName: 'skip_node_update' },
                    service: { type: 'Service', id: 3 },
                    checks: { rule: 'repeated', type: 'Check', id: 4 },
                    message: { type: 'string', id: 5 },
                  },
                },
                RegisterResponse: { fields: { revision: { type: 'uint64', id: 1 } } },
                DeregisterRequest: {
                  fields: {
                    node: { type: 'string', id: 1 },
                    serviceId: { type: 'string', id: 2, protoName: 'service_id' },
                    checkId: { type: 'string', id: 3, protoName: 'check_id' },
                    datacenter: { type: 'string', id: 4 },
                    message: { type: 'string', id: 5 },
                  },
                },
                DeregisterResponse: { fields: { revision: { type: 'uint64', id: 1 } } },
                ListServicesRequest: {
                  fields: {
                    consistency: { type: 'Consistency', id: 1 },
                    datacenter: { type: 'string', id: 2 },
                    pageSize: { type: 'uint32', id: 3, protoName: 'page_size' },
                    pageToken: { type: 'string', id: 4, protoName: 'page_token' },
                  },
                },
                ServiceSummary: {
                  fields: { service: { type: 'string', id: 1 }, tags: { rule: 'repeated', type: 'string', id: 2 } },
                },
                ListServicesResponse: {
                  oneofs: { _missingPermission: { oneof: ['missingPermission'] } },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    services: { rule: 'repeated', type: 'ServiceSummary', id: 2 },
                    filteredByAcls: { type: 'bool', id: 3, protoName: 'filtered_by_acls' },
                    nextPageToken: { type: 'string', id: 4, protoName: 'next_page_token' },
                    totalSize: { type: 'uint32', id: 5, protoName: 'total_size' },
                    missingPermission: {
                      type: 'string',
                      id: 6,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                },
                ListNodesRequest: {
                  fields: {
                    consistency: { type: 'Consistency', id: 1 },
                    datacenter: { type: 'string', id: 2 },
                    pageSize: { type: 'uint32', id: 3, protoName: 'page_size' },
                    pageToken: { type: 'string', id: 4, protoName: 'page_token' },
                    node: { type: 'string', id: 5 },
                  },
                },
                ListNodesResponse: {
                  oneofs: { _missingPermission: { oneof: ['missingPermission'] } },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    nodes: { rule: 'repeated', type: 'Node', id: 2 },
                    filteredByAcls: { type: 'bool', id: 3, protoName: 'filtered_by_acls' },
                    nextPageToken: { type: 'string', id: 4, protoName: 'next_page_token' },
                    totalSize: { type: 'uint32', id: 5, protoName: 'total_size' },
                    missingPermission: {
                      type: 'string',
                      id: 6,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                },
                InstancesRequest: {
                  fields: {
                    service: { type: 'string', id: 1 },
                    tags: { rule: 'repeated', type: 'string', id: 2 },
                    passingOnly: { type: 'bool', id: 3, protoName: 'passing_only' },
                    consistency: { type: 'Consistency', id: 4 },
                    connect: { type: 'bool', id: 5 },
                    address: { type: 'string', id: 6 },
                    ingress: { type: 'bool', id: 7 },
                    datacenter: { type: 'string', id: 8 },
                    peer: { type: 'string', id: 9 },
                    apiGateway: { type: 'bool', id: 10, protoName: 'api_gateway' },
                    locality: { type: 'Locality', id: 11 },
                    samenessGroup: { type: 'string', id: 12, protoName: 'sameness_group' },
                    exportedTo: { type: 'string', id: 13, protoName: 'exported_to' },
                    pageSize: { type: 'uint32', id: 14, protoName: 'page_size' },
                    pageToken: { type: 'string', id: 15, protoName: 'page_token' },
                  },
                },
                InstancesResponse: {
                  oneofs: { _missingPermission: { oneof: ['missingPermission'] } },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    instances: { rule: 'repeated', type: 'Instance', id: 2 },
                    filteredByAcls: { type: 'bool', id: 3, protoName: 'filtered_by_acls' },
                    nextPageToken: { type: 'string', id: 4, protoName: 'next_page_token' },
                    totalSize: { type: 'uint32', id: 5, protoName: 'total_size' },
                    missingPermission: {
                      type: 'string',
                      id: 6,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                },
                ExecuteQueryRequest: {
                  fields: {
                    query: { type: 'string', id: 1 },
                    limit: { type: 'uint32', id: 2 },
                    consistency: { type: 'Consistency', id: 3 },
                    datacenter: { type: 'string', id: 4 },
                    connect: { type: 'bool', id: 5 },
                    serviceJson: { type: 'string', id: 6, protoName: 'service_json' },
                    clientAddress: { type: 'string', id: 7, protoName: 'client_address' },
                  },
                },
                ExecuteQueryResponse: {
                  oneofs: {
                    _nearClient: { oneof: ['nearClient'] },
                    _selectionIndex: { oneof: ['selectionIndex'] },
                    _conditions: { oneof: ['conditions'] },
                  },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    found: { type: 'bool', id: 2 },
                    service: { type: 'string', id: 3 },
                    instances: { rule: 'repeated', type: 'Instance', id: 4 },
                    sorted: { type: 'bool', id: 5 },
                    dnsTtl: { type: 'string', id: 6, protoName: 'dns_ttl' },
                    datacenter: { type: 'string', id: 7 },
                    failovers: { type: 'uint32', id: 8 },
                    hasNamesBelow: { type: 'bool', id: 9, protoName: 'has_names_below' },
                    nearClient: { type: 'bool', id: 10, protoName: 'near_client', options: { proto3_optional: true } },
                    filteredByAcls: { type: 'bool', id: 11, protoName: 'filtered_by_acls' },
                    selectionIndex: {
                      type: 'uint64',
                      id: 12,
                      protoName: 'selection_index',
                      options: { proto3_optional: true },
                    },
                    conditions: { type: 'string', id: 13, options: { proto3_optional: true } },
                  },
                },
                VirtualAddressRequest: {
                  fields: { service: { type: 'string', id: 1 }, peer: { type: 'string', id: 2 } },
                },
                VirtualAddressResponse: { fields: { address: { type: 'string', id: 1 } } },
                ListDatacentersRequest: { fields: {} },
                ListDatacentersResponse: {
                  fields: {
                    datacenters: { rule: 'repeated', type: 'string', id: 1 },
                    hasTenants: { type: 'bool', id: 2, protoName: 'has_tenants' },
                  },
                },
                WatchRequest: {
                  fields: {
                    service: { type: 'string', id: 1 },
                    fromRevision: { type: 'uint64', id: 2, protoName: 'from_revision' },
                    connect: { type: 'bool', id: 3 },
                    history: { type: 'string', id: 4 },
                    datacenter: { type: 'string', id: 5 },
                    kind: { type: 'string', id: 6 },
                    pageSize: { type: 'uint32', id: 7, protoName: 'page_size' },
                  },
                },
                WatchEvent: {
                  oneofs: {
                    event: { oneof: ['snapshot', 'delta'] },
                    _missingPermission: { oneof: ['missingPermission'] },
                  },
                  fields: {
                    snapshot: { type: 'Snapshot', id: 1 },
                    delta: { type: 'Delta', id: 2 },
                    history: { type: 'string', id: 3 },
                    missingPermission: {
                      type: 'string',
                      id: 4,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                  nested: {
                    Snapshot: {
                      fields: {
                        revision: { type: 'uint64', id: 1 },
                        instances: { rule: 'repeated', type: 'Instance', id: 2 },
                        more: { type: 'bool', id: 3 },
                      },
                    },
                    Delta: {
                      fields: {
                        revision: { type: 'uint64', id: 1 },
                        upserts: { rule: 'repeated', type: 'Instance', id: 2 },
                        removals: { rule: 'repeated', type: 'InstanceKey', id: 3 },
                        more: { type: 'bool', id: 4 },
                      },
                    },
                  },
                },
                InstanceKey: {
                  fields: {
                    node: { type: 'string', id: 1 },
                    serviceId: { type: 'string', id: 2, protoName: 'service_id' },
                    namespace: { type: 'string', id: 3 },
                    partition: { type: 'string', id: 4 },
                  },
                },
                WatchServicesRequest: {
                  fields: {
                    fromRevision: { type: 'uint64', id: 1, protoName: 'from_revision' },
                    history: { type: 'string', id: 2 },
                    datacenter: { type: 'string', id: 3 },
                    pageSize: { type: 'uint32', id: 4, protoName: 'page_size' },
                  },
                },
                WatchServicesEvent: {
                  oneofs: { _missingPermission: { oneof: ['missingPermission'] } },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    snapshot: { type: 'bool', id: 2 },
                    upserts: { rule: 'repeated', type: 'string', id: 3 },
                    removals: { rule: 'repeated', type: 'string', id: 4 },
                    more: { type: 'bool', id: 5 },
                    history: { type: 'string', id: 6 },
                    missingPermission: {
                      type: 'string',
                      id: 7,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                },
                WatchNodesRequest: {
                  fields: {
                    fromRevision: { type: 'uint64', id: 1, protoName: 'from_revision' },
                    history: { type: 'string', id: 2 },
                    node: { type: 'string', id: 3 },
                    datacenter: { type: 'string', id: 4 },
                    pageSize: { type: 'uint32', id: 5, protoName: 'page_size' },
                  },
                },
                WatchNodesEvent: {
                  oneofs: { _missingPermission: { oneof: ['missingPermission'] } },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    snapshot: { type: 'bool', id: 2 },
                    upserts: { rule: 'repeated', type: 'Node', id: 3 },
                    removals: { rule: 'repeated', type: 'string', id: 4 },
                    more: { type: 'bool', id: 5 },
                    history: { type: 'string', id: 6 },
                    missingPermission: {
                      type: 'string',
                      id: 7,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                },
              },
            },
          },
        },
        kv: {
          nested: {
            v1: {
              options: { go_package: 'tribune/kv/v1;kvv1' },
              nested: {
                KV: {
                  methods: {
                    Get: { requestType: 'GetRequest', responseType: 'GetResponse' },
                    History: { requestType: 'HistoryRequest', responseType: 'HistoryResponse' },
                    Put: { requestType: 'PutRequest', responseType: 'PutResponse' },
                    Delete: { requestType: 'DeleteRequest', responseType: 'DeleteResponse' },
                    List: { requestType: 'ListRequest', responseType: 'ListResponse' },
                    Txn: { requestType: 'TxnRequest', responseType: 'TxnResponse' },
                    Watch: { requestType: 'WatchRequest', responseType: 'WatchEvent', responseStream: true },
                  },
                },
                Consistency: { values: { LINEARIZABLE: 0, STALE: 1 } },
                Entry: {
                  fields: {
                    key: { type: 'string', id: 1 },
                    value: { type: 'bytes', id: 2 },
                    flags: { type: 'uint64', id: 3 },
                    lockIndex: { type: 'uint64', id: 4, protoName: 'lock_index' },
                    session: { type: 'string', id: 5 },
                    createIndex: { type: 'uint64', id: 6, protoName: 'create_index' },
                    modifyIndex: { type: 'uint64', id: 7, protoName: 'modify_index' },
                  },
                },
                GetRequest: {
                  fields: {
                    key: { type: 'string', id: 1 },
                    consistency: { type: 'Consistency', id: 2 },
                    revision: { type: 'uint64', id: 3 },
                  },
                },
                GetResponse: { fields: { revision: { type: 'uint64', id: 1 }, entry: { type: 'Entry', id: 2 } } },
                HistoryRequest: {
                  fields: {
                    key: { type: 'string', id: 1 },
                    before: { type: 'uint64', id: 2 },
                    limit: { type: 'uint32', id: 3 },
                  },
                },
                HistoryResponse: {
                  fields: {
                    versions: { rule: 'repeated', type: 'Version', id: 1 },
                    next: { type: 'uint64', id: 2 },
                    filteredByAcls: { type: 'bool', id: 3, protoName: 'filtered_by_acls' },
                  },
                },
                Version: {
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    timeMs: { type: 'uint64', id: 2, protoName: 'time_ms' },
                    action: { type: 'string', id: 3 },
                    author: { type: 'Author', id: 4 },
                    message: { type: 'string', id: 5 },
                    entry: { type: 'Entry', id: 6 },
                  },
                },
                Author: {
                  fields: {
                    accessor: { type: 'string', id: 1 },
                    description: { type: 'string', id: 2 },
                    node: { type: 'string', id: 3 },
                    address: { type: 'string', id: 4 },
                  },
                },
                PutRequest: {
                  oneofs: { condition: { oneof: ['cas', 'acquire', 'release'] } },
                  fields: {
                    key: { type: 'string', id: 1 },
                    value: { type: 'bytes', id: 2 },
                    flags: { type: 'uint64', id: 3 },
                    cas: { type: 'uint64', id: 4 },
                    acquire: { type: 'string', id: 5 },
                    release: { type: 'string', id: 6 },
                    message: { type: 'string', id: 7 },
                  },
                },
                PutResponse: { fields: { revision: { type: 'uint64', id: 1 }, written: { type: 'bool', id: 2 } } },
                DeleteRequest: {
                  oneofs: { _cas: { oneof: ['cas'] } },
                  fields: {
                    key: { type: 'string', id: 1 },
                    prefix: { type: 'bool', id: 2 },
                    cas: { type: 'uint64', id: 3, options: { proto3_optional: true } },
                    message: { type: 'string', id: 4 },
                  },
                },
                DeleteResponse: { fields: { revision: { type: 'uint64', id: 1 }, deleted: { type: 'bool', id: 2 } } },
                ListRequest: {
                  fields: {
                    prefix: { type: 'string', id: 1 },
                    keysOnly: { type: 'bool', id: 2, protoName: 'keys_only' },
                    separator: { type: 'string', id: 3 },
                    consistency: { type: 'Consistency', id: 4 },
                    pageSize: { type: 'uint32', id: 5, protoName: 'page_size' },
                    pageToken: { type: 'string', id: 6, protoName: 'page_token' },
                  },
                },
                ListResponse: {
                  oneofs: { _missingPermission: { oneof: ['missingPermission'] } },
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    entries: { rule: 'repeated', type: 'Entry', id: 2 },
                    keys: { rule: 'repeated', type: 'string', id: 3 },
                    filteredByAcls: { type: 'bool', id: 4, protoName: 'filtered_by_acls' },
                    nextPageToken: { type: 'string', id: 5, protoName: 'next_page_token' },
                    totalSize: { type: 'uint32', id: 6, protoName: 'total_size' },
                    missingPermission: {
                      type: 'string',
                      id: 7,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                },
                TxnRequest: {
                  fields: { ops: { rule: 'repeated', type: 'TxnOp', id: 1 }, message: { type: 'string', id: 2 } },
                },
                TxnOp: {
                  fields: {
                    verb: { type: 'Verb', id: 1 },
                    key: { type: 'string', id: 2 },
                    value: { type: 'bytes', id: 3 },
                    flags: { type: 'uint64', id: 4 },
                    index: { type: 'uint64', id: 5 },
                    session: { type: 'string', id: 6 },
                  },
                  nested: {
                    Verb: {
                      values: {
                        SET: 0,
                        CAS: 1,
                        LOCK: 2,
                        UNLOCK: 3,
                        GET: 4,
                        GET_OR_EMPTY: 5,
                        GET_TREE: 6,
                        CHECK_INDEX: 7,
                        CHECK_SESSION: 8,
                        CHECK_NOT_EXISTS: 9,
                        DELETE: 10,
                        DELETE_TREE: 11,
                        DELETE_CAS: 12,
                      },
                    },
                  },
                },
                TxnError: {
                  fields: {
                    opIndex: { type: 'uint32', id: 1, protoName: 'op_index' },
                    what: { type: 'string', id: 2 },
                  },
                },
                TxnResponse: {
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    committed: { type: 'bool', id: 2 },
                    results: { rule: 'repeated', type: 'Entry', id: 3 },
                    errors: { rule: 'repeated', type: 'TxnError', id: 4 },
                  },
                },
                WatchRequest: {
                  fields: {
                    prefix: { type: 'string', id: 1 },
                    fromRevision: { type: 'uint64', id: 2, protoName: 'from_revision' },
                    history: { type: 'string', id: 3 },
                    pageSize: { type: 'uint32', id: 4, protoName: 'page_size' },
                    exact: { type: 'bool', id: 5 },
                  },
                },
                WatchEvent: {
                  oneofs: {
                    event: { oneof: ['snapshot', 'delta'] },
                    _missingPermission: { oneof: ['missingPermission'] },
                  },
                  fields: {
                    snapshot: { type: 'Snapshot', id: 1 },
                    delta: { type: 'Delta', id: 2 },
                    history: { type: 'string', id: 3 },
                    missingPermission: {
                      type: 'string',
                      id: 4,
                      protoName: 'missing_permission',
                      options: { proto3_optional: true },
                    },
                  },
                  nested: {
                    Snapshot: {
                      fields: {
                        revision: { type: 'uint64', id: 1 },
                        entries: { rule: 'repeated', type: 'Entry', id: 2 },
                        more: { type: 'bool', id: 3 },
                      },
                    },
                    Delta: {
                      fields: {
                        revision: { type: 'uint64', id: 1 },
                        upserts: { rule: 'repeated', type: 'Entry', id: 2 },
                        removals: { rule: 'repeated', type: 'string', id: 3 },
                        more: { type: 'bool', id: 4 },
                      },
                    },
                  },
                },
              },
            },
          },
        },
        lease: {
          nested: {
            v1: {
              options: { go_package: 'tribune/lease/v1;leasev1' },
              nested: {
                Leases: {
                  methods: {
                    Register: { requestType: 'Registration', responseType: 'Instance' },
                    Renew: { requestType: 'Lease', responseType: 'Instance' },
                    Release: { requestType: 'ReleaseRequest', responseType: 'ReleaseResponse' },
                    Suspend: { requestType: 'SuspendRequest', responseType: 'SuspendResponse' },
                    Hold: {
                      requestType: 'HoldRequest',
                      requestStream: true,
                      responseType: 'Instance',
                      responseStream: true,
                    },
                  },
                },
                Registration: {
                  fields: {
                    service: { type: 'string', id: 1 },
                    id: { type: 'string', id: 2 },
                    address: { type: 'string', id: 3 },
                    port: { type: 'uint32', id: 4 },
                    ports: { rule: 'repeated', type: 'Port', id: 5 },
                    tags: { rule: 'repeated', type: 'string', id: 6 },
                    meta: { keyType: 'string', type: 'string', id: 7 },
                    weights: { type: 'Weights', id: 8 },
                    taggedAddresses: { keyType: 'string', type: 'Address', id: 9, protoName: 'tagged_addresses' },
                    locality: { type: 'Locality', id: 10 },
                    ttlMs: { type: 'uint32', id: 11, protoName: 'ttl_ms' },
                    lease: { type: 'string', id: 12 },
                    checks: { rule: 'repeated', type: 'Check', id: 13 },
                  },
                },
                Port: {
                  fields: {
                    name: { type: 'string', id: 1 },
                    port: { type: 'uint32', id: 2 },
                    default: { type: 'bool', id: 3 },
                  },
                },
                Weights: { fields: { passing: { type: 'uint32', id: 1 }, warning: { type: 'uint32', id: 2 } } },
                Address: { fields: { address: { type: 'string', id: 1 }, port: { type: 'uint32', id: 2 } } },
                Locality: { fields: { region: { type: 'string', id: 1 }, zone: { type: 'string', id: 2 } } },
                Check: {
                  oneofs: { target: { oneof: ['http', 'tcp', 'udp', 'grpc', 'h2ping'] } },
                  fields: {
                    id: { type: 'string', id: 1 },
                    name: { type: 'string', id: 2 },
                    http: { type: 'string', id: 3 },
                    tcp: { type: 'string', id: 4 },
                    udp: { type: 'string', id: 5 },
                    grpc: { type: 'string', id: 6 },
                    h2ping: { type: 'string', id: 7 },
                    intervalMs: { type: 'uint32', id: 8, protoName: 'interval_ms' },
                    timeoutMs: { type: 'uint32', id: 9, protoName: 'timeout_ms' },
                    tls: { type: 'bool', id: 10 },
                    tlsSkipVerify: { type: 'bool', id: 11, protoName: 'tls_skip_verify' },
                    tlsServerName: { type: 'string', id: 12, protoName: 'tls_server_name' },
                    status: { type: 'string', id: 13 },
                    successBeforePassing: { type: 'uint32', id: 14, protoName: 'success_before_passing' },
                    failuresBeforeCritical: { type: 'uint32', id: 15, protoName: 'failures_before_critical' },
                    expectedStatus: { type: 'string', id: 16, protoName: 'expected_status' },
                    expectedBody: { type: 'string', id: 17, protoName: 'expected_body' },
                    startPeriodMs: { type: 'uint32', id: 18, protoName: 'start_period_ms' },
                  },
                },
                Lease: {
                  oneofs: { _hold: { oneof: ['hold'] } },
                  fields: {
                    id: { type: 'string', id: 1 },
                    lease: { type: 'string', id: 2 },
                    hold: { type: 'uint64', id: 3, options: { proto3_optional: true } },
                  },
                },
                Instance: {
                  oneofs: {
                    _revision: { oneof: ['revision'] },
                    _maintenanceReason: { oneof: ['maintenanceReason'] },
                    _modifyIndex: { oneof: ['modifyIndex'] },
                  },
                  fields: {
                    id: { type: 'string', id: 1 },
                    lease: { type: 'string', id: 2 },
                    ttlMs: { type: 'uint32', id: 3, protoName: 'ttl_ms' },
                    address: { type: 'string', id: 4 },
                    revision: { type: 'uint64', id: 5, options: { proto3_optional: true } },
                    maintenanceReason: {
                      type: 'string',
                      id: 6,
                      protoName: 'maintenance_reason',
                      options: { proto3_optional: true },
                    },
                    modifyIndex: {
                      type: 'uint64',
                      id: 7,
                      protoName: 'modify_index',
                      options: { proto3_optional: true },
                    },
                  },
                },
                ReleaseRequest: {
                  fields: {
                    id: { type: 'string', id: 1 },
                    lease: { type: 'string', id: 2 },
                    drainMs: { type: 'uint32', id: 3, protoName: 'drain_ms' },
                  },
                },
                ReleaseResponse: { fields: {} },
                SuspendRequest: {
                  oneofs: { _reason: { oneof: ['reason'] } },
                  fields: {
                    id: { type: 'string', id: 1 },
                    lease: { type: 'string', id: 2 },
                    reason: { type: 'string', id: 3, options: { proto3_optional: true } },
                  },
                },
                SuspendResponse: { fields: {} },
                HoldRequest: {
                  fields: {
                    registration: { type: 'Registration', id: 1 },
                    drainMs: { type: 'uint32', id: 2, protoName: 'drain_ms' },
                    heartbeat: { type: 'bool', id: 3 },
                    release: { type: 'bool', id: 4 },
                  },
                },
              },
            },
          },
        },
        session: {
          nested: {
            v1: {
              options: { go_package: 'tribune/session/v1;sessionv1' },
              nested: {
                Sessions: {
                  methods: {
                    Create: { requestType: 'CreateRequest', responseType: 'Session' },
                    Renew: { requestType: 'RenewRequest', responseType: 'Session' },
                    Destroy: { requestType: 'DestroyRequest', responseType: 'DestroyResponse' },
                    Get: { requestType: 'GetRequest', responseType: 'GetResponse' },
                    Lock: { requestType: 'LockRequest', responseType: 'LockResponse' },
                    Unlock: { requestType: 'UnlockRequest', responseType: 'UnlockResponse' },
                  },
                },
                Behavior: { values: { RELEASE: 0, DELETE: 1 } },
                Session: {
                  fields: {
                    id: { type: 'string', id: 1 },
                    name: { type: 'string', id: 2 },
                    node: { type: 'string', id: 3 },
                    ttlMs: { type: 'uint32', id: 4, protoName: 'ttl_ms' },
                    lockDelayMs: { type: 'uint32', id: 5, protoName: 'lock_delay_ms' },
                    behavior: { type: 'Behavior', id: 6 },
                    checks: { rule: 'repeated', type: 'string', id: 7 },
                  },
                },
                CreateRequest: {
                  oneofs: { _lockDelayMs: { oneof: ['lockDelayMs'] } },
                  fields: {
                    name: { type: 'string', id: 1 },
                    ttlMs: { type: 'uint32', id: 2, protoName: 'ttl_ms' },
                    lockDelayMs: {
                      type: 'uint32',
                      id: 3,
                      protoName: 'lock_delay_ms',
                      options: { proto3_optional: true },
                    },
                    behavior: { type: 'Behavior', id: 4 },
                    node: { type: 'string', id: 5 },
                    checks: { rule: 'repeated', type: 'string', id: 6 },
                  },
                },
                RenewRequest: { fields: { id: { type: 'string', id: 1 } } },
                DestroyRequest: { fields: { id: { type: 'string', id: 1 } } },
                DestroyResponse: { fields: {} },
                GetRequest: { fields: { id: { type: 'string', id: 1 } } },
                GetResponse: {
                  fields: {
                    revision: { type: 'uint64', id: 1 },
                    session: { type: 'Session', id: 2 },
                    filteredByAcls: { type: 'bool', id: 3, protoName: 'filtered_by_acls' },
                  },
                },
                LockRequest: {
                  fields: {
                    key: { type: 'string', id: 1 },
                    session: { type: 'string', id: 2 },
                    value: { type: 'bytes', id: 3 },
                    noWait: { type: 'bool', id: 4, protoName: 'no_wait' },
                  },
                },
                LockResponse: {
                  fields: {
                    acquired: { type: 'bool', id: 1 },
                    fencingToken: { type: 'uint64', id: 2, protoName: 'fencing_token' },
                  },
                },
                UnlockRequest: {
                  oneofs: { _fencingToken: { oneof: ['fencingToken'] } },
                  fields: {
                    key: { type: 'string', id: 1 },
                    session: { type: 'string', id: 2 },
                    fencingToken: {
                      type: 'uint64',
                      id: 3,
                      protoName: 'fencing_token',
                      options: { proto3_optional: true },
                    },
                  },
                },
                UnlockResponse: { fields: { released: { type: 'bool', id: 1 } } },
              },
            },
          },
        },
      },
    },
  },
};
