'use strict';
// Gives a function its own copy of the project's modules. Like its variables, they replace the test's during its turns.

const Module = require('node:module');
const path = require('node:path');
const { pathToFileURL } = require('node:url');
const vm = require('node:vm');
const { failedModule, parsedEsModules } = require('./loading');
const { mainGlobal } = require('./main-context');
const { CANARIES, fileOf, isProjectModule } = require('./project');
const { resolve, state } = require('./resolve-hook');
const { jestState } = require('./runners');

const seenCanaries = new WeakSet();
/** The files of which the test or a function has had a working copy. */
const loadedFiles = new Set();
const failedCopies = new Set();
let foundCaches;

class ProjectCopy {
  #number;
  /** For each module cache, the entries that are set aside: the test's during a turn, and otherwise this copy's. */
  #setAside;
  #listed;

  static async create(listed) {
    return new ProjectCopy(await (foundCaches ??= findCaches()), listed);
  }

  constructor(caches, listed) {
    this.#listed = listed;
    this.#number = state.listedByCopy.push(listed) - 1;
    this.#setAside = new Map(caches.map((cache) => [cache, []]));
  }

  /** Call this in the copy's first turn. The caches are a runner's internals, which any version may change. */
  async verify() {
    if (await loadCanaries()) return;
    throw new Error(
      'Cannot give the handler its own modules under this version of your test runner. Pass it as a function',
    );
  }

  /** Vitest runs an imported file itself, but leaves a required one to Node. Call this in the copy's turn. */
  refuseSecondCopies() {
    if (this.#listed.length === 0) return;
    const required = new Set([...this.#setAside.keys()].slice(0, -1).flatMap((cache) => [...cache.keys()])); // Vitest's is last
    for (const cache of vitestCaches()) {
      for (const key of cache.keys()) {
        const file = fileOf(key);
        const isListed = isProjectModule(file, []) && !isProjectModule(file, this.#listed) && !file.endsWith('.json');
        const { evaluated, meta, code = meta?.code } = cache.get(key); // an external module has no code
        if (isListed && evaluated && code && required.has(file))
          throw new Error(
            `Vitest has loaded the shared module ${path.relative('', file)} twice, with import and with require.` +
              " Add it to Vitest's test.server.deps.external as a regular expression, such as /flags\\.cjs$/" +
              ' for src/flags.cjs. A string does not work on Vitest 5',
          );
      }
    }
  }

  /** Notes a failure. Returns advice if it is that of a module's load, although another copy of it has loaded. */
  explain(error, duringLoad) {
    const file = failedModule(error, this.#listed);
    if (file || duringLoad) failedCopies.add(this.#number);
    if (!file) return undefined;
    const isWorkingCopy = (each) => each.file === file && !failedCopies.has(each.copy);
    if (!loadedFiles.has(file) && !parsedEsModules().some(isWorkingCopy)) return undefined;
    return (
      `has its own copy of ${path.relative('', file)}. If that module can be loaded only once, list it in` +
      " usePolyqueue's sharedModules. Don't share it to hide a missing environment variable"
    );
  }

  enter() {
    this.#swap(true);
    state.activeCopy = this.#number;
  }

  leave() {
    this.#swap(!failedCopies.has(this.#number));
    state.activeCopy = 0;
  }

  #swap(outgoingWorks) {
    for (const [cache, incoming] of this.#setAside) {
      const outgoing = [...cache.keys()]
        .filter((key) => isProjectModule(key, this.#listed))
        .map((key) => [key, cache.get(key)]);
      for (const [key, module] of outgoing) {
        if (outgoingWorks && module?.evaluated !== false) loadedFiles.add(fileOf(key));
        cache.delete(key);
      }
      for (const [key, module] of incoming) cache.set(key, module);
      this.#setAside.set(cache, outgoing);
    }
  }
}

/** Loads a file as the test would, with the runner's transforms, aliases and mocks. */
function importWithRunner(file) {
  if (globalThis.__vitest_index__) return globalThis.__vitest_index__.vi.importActual(file);
  if (!jestState()) return import(pathToFileURL(file).href);
  return vm.Module ? import(file) : require(file);
}

/** Loads the canaries in each way that a handler could, and tells whether all of them are new copies. */
async function loadCanaries() {
  const loaded = [require(CANARIES[0])];
  const canImport = !jestState() || vm.Module; // Jest needs --experimental-vm-modules
  if (canImport) for (const file of CANARIES) loaded.push(await importWithRunner(file));
  const canaries = loaded.map((each) => each.default ?? each); // a runner may wrap CommonJS anew for each import
  const areNew = !canaries.some((canary) => seenCanaries.has(canary));
  for (const canary of canaries) seenCanaries.add(canary);
  return areNew;
}

async function findCaches() {
  const inSandbox = globalThis !== mainGlobal; // under Jest, and in Vitest's VM pools
  if (inSandbox) return [...(await sandboxCaches()), ...vitestCaches()];
  hookIntoNode();
  await loadCanaries();
  return [requireCache(), ...vitestCaches()];
}

function requireCache() {
  return {
    keys: () => Object.keys(require.cache),
    get: (file) => require.cache[file],
    set: (file, module) => (require.cache[file] = module),
    delete: (file) => delete require.cache[file],
  };
}

/** Holds what vi.resetModules() would discard, which a handler still needs if it imports a module later. */
function vitestCaches() {
  const { evaluatedModules, moduleCache } = globalThis.__vitest_worker__ ?? {};
  if (!evaluatedModules) return moduleCache ? [moduleCache] : []; // before Vitest 4
  const nodes = evaluatedModules.idToModuleMap;
  const set = (id, { promise, exports, evaluated }) => Object.assign(nodes.get(id), { promise, exports, evaluated });
  const get = (id) => ({ ...nodes.get(id) });
  return [{ keys: () => nodes.keys(), get, set, delete: (id) => set(id, { evaluated: false }) }];
}

/**
 * A sandbox hides its caches, so this watches which maps the canaries are stored in.
 * jest.isolateModules would copy the libraries too, and miss later requires.
 */
async function sandboxCaches() {
  const { prototype } = mainGlobal.Map;
  const { set } = prototype;
  const keys = CANARIES.flatMap((file) => [file, pathToFileURL(file).href]);
  const maps = new Set();
  prototype.set = function (key, value) {
    if (keys.includes(key)) maps.add(this);
    return set.call(this, key, value);
  };
  try {
    await loadCanaries();
  } finally {
    prototype.set = set;
  }
  const isModule = (value) => value?.exports === require(CANARIES[0]) || (vm.Module && value instanceof vm.Module);
  return [...maps].filter((map) => keys.some((key) => isModule(map.get(key))));
}

function hookIntoNode() {
  if (state.isHooked) return;
  state.isHooked = true;
  // The latest hook sees a URL last. So let node:test register its own now, rather than with a later test's mock
  require('node:test').mock.module?.(pathToFileURL(CANARIES[1]).href).restore();
  Module.registerHooks({ resolve });
  importRequiredEsModules();
}

/** require() caches an ES module under its plain URL, whatever the hook says. So it gets one that imports the copy. */
function importRequiredEsModules() {
  const compile = Module.prototype._compile;
  Module.prototype._compile = function (...args) {
    const [, file, format] = args;
    const copy = state.activeCopy;
    if (!copy || !/^module/.test(format) || !isProjectModule(file, state.listedByCopy[copy]))
      return compile.apply(this, args);
    compile.call(this, `export * as all from ${JSON.stringify(pathToFileURL(file))}`, `${file}.${copy}`, 'module');
    const { all } = this.exports;
    this.exports = all['module.exports'] ?? ('default' in all ? { __esModule: true, ...all } : all);
  };
}

module.exports = { ProjectCopy, importWithRunner };
