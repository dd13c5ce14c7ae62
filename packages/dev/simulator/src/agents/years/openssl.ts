// Node contains OpenSSL, but its API verifies chains only in handshakes, and at the real time. So this calls the library itself.
import { X509Certificate } from 'node:crypto';
import { certificatesIn } from '@tribune/platform';

type Call = (...args: unknown[]) => unknown;

const X509_STRICT = 0x20;
const PURPOSES = { client: 1, server: 2 };

function bind() {
  const node = (require('koffi') as { load(path: null): { func(declaration: string): Call } }).load(null);
  return {
    parse: node.func('void *d2i_X509(void *, uint8_t **, long)'),
    free: node.func('void X509_free(void *)'),
    newList: node.func('void *OPENSSL_sk_new_null()'),
    push: node.func('int OPENSSL_sk_push(void *, void *)'),
    freeList: node.func('void OPENSSL_sk_free(void *)'),
    newContext: node.func('void *X509_STORE_CTX_new()'),
    init: node.func('int X509_STORE_CTX_init(void *, void *, void *, void *)'),
    trust: node.func('void X509_STORE_CTX_set0_trusted_stack(void *, void *)'),
    setFlags: node.func('void X509_STORE_CTX_set_flags(void *, unsigned long)'),
    setTime: node.func('void X509_STORE_CTX_set_time(void *, unsigned long, int64_t)'),
    setPurpose: node.func('int X509_STORE_CTX_set_purpose(void *, int)'),
    verify: node.func('int X509_verify_cert(void *)'),
    error: node.func('int X509_STORE_CTX_get_error(void *)'),
    errorText: node.func('const char *X509_verify_cert_error_string(long)'),
    freeContext: node.func('void X509_STORE_CTX_free(void *)'),
    clearErrors: node.func('void ERR_clear_error()'),
  };
}

let bound: ReturnType<typeof bind> | undefined;

function verify(chain: string, roots: string, atMs: number, purpose: number): string | undefined {
  const ssl = (bound ??= bind());
  const parse = (pem: string): readonly unknown[] =>
    certificatesIn(pem)
      .map((one) => new X509Certificate(one).raw)
      .map((der) => ssl.parse(null, [der], der.length));
  const [presented, trusted] = [parse(chain), parse(roots)];
  const [context, presentedList, trustedList] = [ssl.newContext(), ssl.newList(), ssl.newList()];
  for (const one of presented) ssl.push(presentedList, one);
  for (const one of trusted) ssl.push(trustedList, one);
  ssl.init(context, null, presented[0], presentedList);
  ssl.trust(context, trustedList);
  ssl.setFlags(context, X509_STRICT);
  ssl.setTime(context, 0, Math.floor(atMs / 1_000));
  ssl.setPurpose(context, purpose);
  const problem = ssl.verify(context) === 1 ? undefined : String(ssl.errorText(ssl.error(context)));
  ssl.freeContext(context);
  for (const list of [presentedList, trustedList]) ssl.freeList(list);
  for (const one of [...presented, ...trusted]) ssl.free(one);
  ssl.clearErrors();
  return problem;
}

/** Returns why `openssl verify -x509_strict` rejects a chain for a TLS client or server at this time. Both texts are PEM. */
export const opensslProblem = (chain: string, roots: string, atMs: number): string | undefined =>
  verify(chain, roots, atMs, PURPOSES.client) ?? verify(chain, roots, atMs, PURPOSES.server);
