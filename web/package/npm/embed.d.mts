// The types of a sim, of its messages and of the element, and what <micro-sim> takes.

export type * from '../../microsim.js';

/** The name of a sim, and every parameter of its address. */
export interface MicroSimAttributes {
  /** "quorum-calculator" */
  name: string;
  seed?: number | string;
  /** 'auto' follows the page; or a tag such as 'de'. */
  lang?: string;
  theme?: 'auto' | 'light' | 'dark';
  [parameter: string]: unknown;
}
