/** The reports of differences that stay. Each has a row in docs/reference/compatibility.md. */
export const INTENDED = [/PUT \/v1\/txn \S+\.Locality: Consul \(absent\)/];
