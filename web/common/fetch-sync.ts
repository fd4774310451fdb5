import { missingFile } from './missing-file';

/** Downloads a file while the page waits. Use it only where the caller can't await, such as inside WebAssembly. */
export function fetchSync(url: string): Uint8Array<ArrayBuffer> {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  request.overrideMimeType('text/plain; charset=x-user-defined'); // maps each byte to a character's low eight bits
  try {
    request.send();
  } catch {
    throw missingFile(url);
  }
  if (request.status >= 400) throw missingFile(url);
  return Uint8Array.from(request.responseText, (character) => character.charCodeAt(0));
}
