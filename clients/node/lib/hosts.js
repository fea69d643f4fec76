'use strict';
// Refuses requests to the clouds' queue services, before any name is looked up or any proxy is called. This stops the
// clients that variables cannot reach: Oracle's and Alibaba's, and those AWS clients that have read the developer's
// keys before this package was loaded or that take their endpoint from a real queue's URL.

const { AsyncLocalStorage } = require('node:async_hooks');
const http = require('node:http');
const https = require('node:https');
const { syncBuiltinESMExports } = require('node:module');
const { URL } = require('node:url');
const threads = require('node:worker_threads');
const { mainGlobal, mainProcess, shared } = require('./main-context');

/** Guards the process or thread that loads it. */
const PRELOAD_FILE = require.resolve('./preload');

const SERVICES = [
  {
    // Each partition has two domains. A storage bucket may be named like a service
    hosts: new RegExp(
      String.raw`(^|\.)(sqs|sns|queue|lambda)(-fips)?\.((?!s3)[^.]+\.)?(vpce\.)?` +
        String.raw`((amazonaws|api\.amazonwebservices)\.(com|com\.cn|eu)` +
        String.raw`|api\.aws(\.ic\.gov|\.hci\.ic\.gov|\.scloud)?` +
        String.raw`|(c2s|csp\.hci)\.ic\.gov|sc2s\.sgov\.gov|(cloud|api\.cloud-aws)\.adc-e\.uk)\.?$`,
      'i',
    ),
    fix: "Load the application after calling usePolyqueue, and configure it with the test's queue URLs",
  },
  {
    // Each realm has its own domain
    hosts: /(^|\.)messaging\.[a-z-]+-\d+\.(ds\.)?oci\./i,
    fix: "Configure the application's OCI Queue clients with polyqueue.endpoint and polyqueue.ociConfigFile",
  },
  {
    // A storage bucket may be named mns too
    hosts: /(^|\.)(mns|smqproxy)(-[a-z-]+)?\.((?!oss\b)[^.]+\.)?aliyuncs\.com\.?$/i,
    fix: "Configure the application's MNS clients with polyqueue.endpoint",
  },
];

/** Refuses requests from this thread, and from the threads that it starts, until the returned function is called. */
function refuseQueueHosts() {
  if (shared.refusals === undefined) {
    shared.refusals = 0;
    shared.guardedFetches = new WeakSet();
    for (const module of [http, https]) for (const name of ['request', 'get']) guardRequests(module, name);
    guardWorkers();
    syncBuiltinESMExports();
  }
  guardFetch(mainGlobal);
  guardFetch(globalThis); // Jest gives each file its own
  shared.refusals++;
  return () => shared.refusals--;
}

/** Calls a function, and reports the host and port of each request that it causes, even after it has returned. */
function watchRequests(onRequest, work, ...args) {
  shared.watcher ??= new AsyncLocalStorage();
  return shared.watcher.run(onRequest, work, ...args);
}

function report(target) {
  const onRequest = shared.watcher?.getStore();
  if (!onRequest || !target) return;
  const { hostname, host, port } = typeof target === 'string' && URL.canParse(target) ? new URL(target) : target;
  onRequest(port ? `${hostname ?? host}:${port}` : (hostname ?? host));
}

function guardRequests(module, name) {
  const original = module[name];
  module[name] = function (...args) {
    for (const target of args.slice(0, 2)) {
      if (typeof target === 'string') check(hostOf(target));
      else if (target) check(target.hostname ?? target.host);
      // A request to a proxy has the real host in its path
      if (typeof target?.path === 'string')
        check(hostOf(target.method === 'CONNECT' ? `https://${target.path}` : target.path));
    }
    report(args[0]);
    return original.apply(this, args);
  };
}

/** A worker thread has its own modules, and by default ignores changes to NODE_OPTIONS. */
function guardWorkers() {
  threads.Worker = new Proxy(threads.Worker, {
    construct(Worker, [file, options], subclass) {
      if (shared.refusals === 0) return Reflect.construct(Worker, [file, options], subclass);
      const start = (flags) =>
        Reflect.construct(Worker, [file, { ...options, execArgv: ['--require', PRELOAD_FILE, ...flags] }], subclass);
      if (options?.execArgv) return start(options.execArgv);
      try {
        return start(mainProcess.execArgv);
      } catch (error) {
        if (error.code !== 'ERR_WORKER_INVALID_EXEC_ARGV') throw error;
        // Flags such as --expose-gc apply to the whole process, and only this error tells them from the others
        const processWide = error.message.split(/[:,] /);
        const flagOf = (word, index, words) => (word.startsWith('-') ? word : words[index - 1]);
        return start(mainProcess.execArgv.filter((...word) => !processWide.includes(flagOf(...word))));
      }
    },
  });
}

function guardFetch(scope) {
  const original = scope.fetch;
  if (!original || shared.guardedFetches.has(original)) return;
  scope.fetch = async function fetch(resource, options) {
    const url = String(resource?.url ?? resource);
    check(hostOf(url));
    report(url);
    return await original(resource, options);
  };
  shared.guardedFetches.add(scope.fetch);
}

function hostOf(url) {
  return URL.canParse(url) ? new URL(url).hostname : undefined;
}

function check(host) {
  const service = shared.refusals > 0 && SERVICES.find(({ hosts }) => hosts.test(host));
  if (!service) return;
  const error = new Error(`polyqueue-test blocked a request to ${host}. ${service.fix}`);
  throw Object.assign(error, { shouldBeRetried: false }); // or Oracle's SDK would retry until the test times out
}

module.exports = { PRELOAD_FILE, refuseQueueHosts, watchRequests };
