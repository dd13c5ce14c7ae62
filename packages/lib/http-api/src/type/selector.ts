/** What a selector of the filter language can name, and so which operators fit. Plain data: filters also run in a thread. */
export type Selector =
  | { readonly kind: 'string' | 'int' | 'bool' | 'strings' }
  | { readonly kind: 'struct'; readonly members: Selectors }
  | { readonly kind: 'structs'; readonly members: Selectors }
  /** Every key has a value of type `item`. */
  | { readonly kind: 'map'; readonly item: Selector };
export type Selectors = Readonly<Record<string, Selector>>;
