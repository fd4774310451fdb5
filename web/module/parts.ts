// Links the module from its parts (web/generator/splitter/split.mjs). It can run while some parts are still loading.

import { fetchSync } from '../common/fetch-sync';
import { FIRST_PART, partUrl } from './module';

export class Parts {
  private readonly linkedImports: WebAssembly.Imports;
  private readonly loaded = new Set<string>();

  /** `allPartNames` lists the names of all parts, starting with those most likely to be needed. */
  constructor(
    imports: WebAssembly.Imports,
    private readonly allPartNames: () => Iterable<string>,
  ) {
    this.linkedImports = { ...imports };
  }

  /** Instantiates the first part, which the others depend on, or an unsplit module. */
  async begin(module: WebAssembly.Module): Promise<WebAssembly.Instance> {
    const { linkedImports } = this;
    linkedImports.parts = { need: (slot: number) => table.get(slot) };
    let instance: WebAssembly.Instance;
    try {
      instance = new WebAssembly.Instance(module, linkedImports);
    } catch {
      // Chromium won't instantiate more than 8 MB synchronously, and a debug build is larger than that.
      instance = await WebAssembly.instantiate(module, linkedImports);
    }
    this.loaded.add(FIRST_PART);
    const { exports } = instance;
    const table = exports.table as WebAssembly.Table;
    if (!table) return instance;
    // Calling a missing function loads its part on demand. WebAssembly can't await, so this blocks the page. It's rare,
    // because a sim becomes interactive only when its first moves have loaded, and the rest follows at once.
    const get = table.get.bind(table);
    table.get = (slot) => {
      for (const part of this.allPartNames()) {
        if (get(slot)) break;
        if (this.load(part)) console.info(`The part ${part} of the module was needed early.`);
      }
      return get(slot);
    };
    // The other parts import this part's functions by table index.
    linkedImports.first = new Proxy(exports, { get: (_, name: string) => exports[name] ?? get(Number(name)) });
    return instance;
  }

  has(part: string): boolean {
    return this.loaded.has(part);
  }

  /** Does nothing if the part is already loaded. */
  add(part: string, module: WebAssembly.Module): void {
    if (this.has(part)) return;
    new WebAssembly.Instance(module, this.linkedImports);
    this.loaded.add(part);
  }

  /** Loads a part synchronously. Returns false if it was already loaded. */
  load(part: string): boolean {
    if (this.has(part)) return false;
    this.add(part, new WebAssembly.Module(fetchSync(partUrl(part))));
    return true;
  }
}
