// Node has no DOMParser. This one has a browser's parsing algorithm, and the properties that web/site/check/html.ts reads.

import { parse } from 'parse5';

/** @type {(node: any) => object} */
const asDom = ({ nodeName, tagName, value, attrs, childNodes = [] }) => ({
  nodeName: tagName?.toUpperCase() ?? nodeName,
  nodeValue: value,
  childNodes: childNodes.map(asDom),
  getAttribute: (wanted) => attrs.find(({ name }) => name === wanted)?.value ?? null,
});

export class DOMParser {
  /** @param {string} html */
  parseFromString(html) {
    const root = parse(html).childNodes.find(({ nodeName }) => nodeName === 'html');
    return { body: asDom(root.childNodes.find(({ nodeName }) => nodeName === 'body')) };
  }
}
