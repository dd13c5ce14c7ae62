// These types have the fields of Kubernetes' objects that the tests read.
interface Metadata {
  readonly name: string;
  readonly namespace: string;
  readonly deletionTimestamp?: string;
}

export interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly containerID: string;
  readonly state: { readonly waiting?: { readonly message?: string } };
}

export interface Pod {
  readonly metadata: Metadata;
  readonly spec: { readonly nodeName?: string };
  readonly status: {
    readonly podIP?: string;
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

export interface Service {
  readonly metadata: Metadata;
  readonly spec: { readonly clusterIP: string };
  readonly status: { readonly loadBalancer: { readonly ingress?: readonly { readonly ip: string }[] } };
}

export interface List<T> {
  readonly items: readonly T[];
}
