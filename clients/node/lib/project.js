'use strict';
// Tells the project's own modules, of which each function has a copy, from those that everyone shares.

const { existsSync, readFileSync, realpathSync } = require('node:fs');
const path = require('node:path');
const { fileURLToPath } = require('node:url');

const IN_PACKAGE = /^(.*\/node_modules)\/((?:@[^/]+\/)?[^/]+)/;
const LAYER = /\/nodejs(\/node\d+)?\/node_modules$/;
/** A test must see the calls to its mocks, and most native addons can be loaded only once. */
const MOCK_OR_ADDON = /\/__mocks__\/|\.node$/;
const CLIENT = path.join(__dirname, '../index.js');
const CANARIES = ['cjs', 'mjs'].map((extension) => path.join(__dirname, `canary/index.${extension}`));

/** Every turn asks about every loaded module. */
const answers = new Map();

/** Turns the sharedModules option into real paths, each with a trailing separator. */
function listedPaths(sharedModules) {
  return [sharedModules ?? []].flat().map((each) => {
    if (!existsSync(each))
      throw new TypeError(`sharedModules lists ${each}, but ${process.cwd()} has no such file or directory`);
    return realpathSync(each) + path.sep;
  });
}

function fileOf(key) {
  return key.startsWith('file:') ? fileURLToPath(key) : path.normalize(key);
}

/** Takes a module's real path or URL, or any other key of a module cache, and the result of listedPaths. */
function isProjectModule(key, listed) {
  const file = fileOf(key);
  if (!answers.has(file)) answers.set(file, path.isAbsolute(file) && !isShared(file));
  return CANARIES.includes(file) || (answers.get(file) && !listed.some((each) => (file + path.sep).startsWith(each)));
}

function isShared(file) {
  const withSlashes = file.replaceAll(path.sep, '/');
  if (file === CLIENT || path.dirname(file) === __dirname || MOCK_OR_ADDON.test(withSlashes)) return true;
  const [, directory, name] = IN_PACKAGE.exec(withSlashes) ?? [];
  return directory !== undefined && (!LAYER.test(directory) || isLibrary(directory, name));
}

/** Lambda looks for a layer's modules in node_modules, so projects put their own code there too. */
function isLibrary(directory, name) {
  const manifest = readJson(path.join(directory, name, 'package.json'));
  if (!manifest?.version || manifest.private) return false;
  const installedByNpm = readJson(path.join(directory, '.package-lock.json'))?.packages;
  if (!installedByNpm) return true;
  const entry = installedByNpm[`node_modules/${name}`];
  return entry !== undefined && !entry.resolved?.startsWith('file:');
}

function readJson(file) {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
}

module.exports = { CANARIES, fileOf, isProjectModule, listedPaths };
