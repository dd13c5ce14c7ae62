/** `ui_config.metrics_proxy` */
export interface MetricsProxyOptions {
  readonly baseUrl: string;
  /** Complete paths; none: all below `baseUrl`. */
  readonly pathAllowlist: readonly string[];
  readonly addHeaders: readonly { readonly name: string; readonly value: string }[];
}

/** `ui_config`. */
export interface UiOptions {
  readonly enabled: boolean;
  /** Begins and ends with a slash. @default '/ui/' */
  readonly contentPath?: string;
  /** A folder with files of the user. @default the built-in UI */
  readonly dir?: string;
  /** Addresses by kind, such as `service`, with `{{Service.Name}}` and similar. */
  readonly dashboards?: Readonly<Record<string, string>>;
  readonly metricsProvider?: string;
  /** Scripts for providers that are not built in. */
  readonly metricsProviderFiles?: readonly string[];
  /** JSON. */
  readonly metricsProviderOptions?: string;
  readonly metricsProxy?: MetricsProxyOptions;
}
