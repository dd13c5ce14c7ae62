/** No setting can raise these limits further. A transaction's request has its values in base64. */
export const LARGEST_SIZES = { kvMaxValueSize: 16 << 20, txnMaxReqLen: 32 << 20 } as const;
