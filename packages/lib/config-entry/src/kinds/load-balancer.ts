import type { LoadBalancer } from './service-resolver';

const HASH_BASED = ['maglev', 'ring_hash'];
const POLICIES = ['', 'random', 'round_robin', 'least_request', ...HASH_BASED];
const HASH_FIELDS = ['header', 'cookie', 'query_parameter'];

export const isHashBased = ({ Policy }: LoadBalancer): boolean => HASH_BASED.includes(Policy);

export function loadBalancerProblem(balancer: LoadBalancer): string | undefined {
  const { Policy, RingHashConfig, LeastRequestConfig, HashPolicies } = balancer;
  const policy = JSON.stringify(Policy);
  if (!POLICIES.includes(Policy)) return `Bad LoadBalancer policy: ${policy} is not supported`;
  if (RingHashConfig && Policy !== 'ring_hash')
    return `Bad LoadBalancer configuration. RingHashConfig specified for incompatible load balancing policy ${policy}`;
  if (LeastRequestConfig && Policy !== 'least_request')
    return `Bad LoadBalancer configuration. LeastRequestConfig specified for incompatible load balancing policy ${policy}`;
  if (!isHashBased(balancer) && HashPolicies?.length)
    return `Bad LoadBalancer configuration: HashPolicies specified for non-hash-based Policy: ${policy}`;
  for (const [index, one] of (HashPolicies ?? []).entries()) {
    const problem = hashPolicyProblem(one);
    if (problem !== undefined) return `Bad LoadBalancer HashPolicy[${index}]: ${problem}`;
  }
  return undefined;
}

type HashPolicy = NonNullable<LoadBalancer['HashPolicies']>[number];

function hashPolicyProblem({ Field, FieldValue, SourceIP, CookieConfig }: HashPolicy): string | undefined {
  const field = JSON.stringify(Field);
  if (Field !== '' && !HASH_FIELDS.includes(Field)) return `${field} is not a supported field`;
  if (SourceIP && Field !== '') return `A single hash policy cannot hash both a source address and a ${field}`;
  if (SourceIP && FieldValue !== '') return 'A FieldValue cannot be specified when hashing SourceIP';
  if (Field !== '' && FieldValue === '') return `Field ${field} was specified without a FieldValue`;
  if (FieldValue !== '' && Field === '') return 'FieldValue requires a Field to apply to';
  if (!CookieConfig) return undefined;
  if (Field !== 'cookie') return `cookie_config provided for ${field}`;
  return CookieConfig.Session && CookieConfig.TTL !== 0 ? 'a session cookie cannot have an associated TTL' : undefined;
}
