/** A file that offline.html contains, gzipped and in base64. Undefined in any other page. */
export function inlinedFile(id: string): Response | undefined {
  const base64 = document.getElementById(id)?.textContent;
  if (!base64) return undefined;
  const gzipped = new Response(Uint8Array.from(atob(base64.trim()), (c) => c.charCodeAt(0)));
  return new Response(gzipped.body!.pipeThrough(new DecompressionStream('gzip')));
}
