const HTTP_LIKE = ['http', 'http2', 'grpc'];

/** Whether proxies see single requests. */
export const isHttpLike = (protocol: string): boolean => HTTP_LIKE.includes(protocol);

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'CONNECT', 'OPTIONS', 'TRACE'];
export const isHttpMethod = (method: string): boolean => METHODS.includes(method);

export function methodsProblem(methods: readonly string[]): string | undefined {
  const unknown = methods.find((method) => !isHttpMethod(method));
  if (unknown !== undefined) return `Methods contains an invalid method ${JSON.stringify(unknown)}`;
  const repeated = methods.find((method, index) => methods.indexOf(method) < index);
  return repeated === undefined ? undefined : `Methods contains ${JSON.stringify(repeated)} more than once`;
}
