const UDP_ANSWERS_MAX = 8;

/** Answer records over UDP in 512 bytes, for Consul's `udp_answer_limit`. */
export const udpAnswersMax = (limit: number): number => Math.min(limit || UDP_ANSWERS_MAX, UDP_ANSWERS_MAX);
