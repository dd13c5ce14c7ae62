/** The reports of differences that stay. Each that users can notice has a row in docs/reference/compatibility.md. */
export const INTENDED = [
  /PUT \/v1\/txn \S+\.Locality: Consul \(absent\)/,
  /^paths: .*\/ca\/leaf\/\S+: Consul 500 SPIFFE ID/,
  /^paths: .*\/policy\/name\/a%25b: Consul 500 invalid URL escape/,
  /^errors: .*token.*\/ca\/leaf\/\S+: Consul 200/,
  /^errors: no token: GET \/v1\/health\/connect\/\S+: Consul 403/,
  /^errors: unknown token: (DELETE \/v1\/acl|GET \/v1\/query)\/\S+: Consul 404 .*Tribune 403/,
  /^errors: unknown token and invalid filter: .*: Consul 500 .*Tribune 403/,
  /^errors: .*invalid filter: GET \/v1\/(peerings|catalog\/connect)\S+: Consul 200 \[\]/,
  /^errors: .*\/(acl\/replication|catalog\/datacenters|ca\/configuration|status)\S+: Consul 400 .*Tribune 200/,
  /^errors: .*: Consul 400 (?!Invalid wait|Cannot specify).*Tribune 500 No path to datacenter/,
  /^errors: .*((PUT|DELETE) \/v1\/acl|templated-pol|peering|utilization|leaf).*Tribune 500 No path to datacenter/,
  /^errors: no name: \w+ \/v1\/connect\/intentions\/: /,
  /^errors: empty object: PUT \/v1\/coordinate\/update: Consul ECONNRESET/,
  /^flags: (watch .*-type=service|acl token read .*-expanded).*: \$\.output: /,
  // Consul copies the spelling into the names of a chain's targets.
  /^tenants: service-router, .*"Default"\}: GET \/v1\/discovery-chain/,
  // The query has the same names.
  /^flags: connect expose .*body\.(Source|Destination)Name: .*Tribune \(absent\)/,
];
