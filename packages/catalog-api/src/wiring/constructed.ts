import type { Provider } from '@nestjs/common';

/** For each parameter: a symbol of `tokens.ts`, or its class. */
type TokensOf<P extends unknown[]> = {
  readonly [K in keyof P]: symbol | (abstract new (...given: never[]) => P[K]);
};

/** For a class of another package, which does not know Nest: what its constructor gets. */
export const constructed = <P extends unknown[]>(
  type: new (...given: P) => object,
  ...inject: TokensOf<P>
): Provider => ({
  provide: type,
  inject: [...inject],
  useFactory: (...given: P) => new type(...given),
});
